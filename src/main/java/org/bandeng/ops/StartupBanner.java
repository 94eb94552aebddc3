package org.bandeng.ops;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.account.FirstAccount;
import org.bandeng.data.BilingualText;
import org.bandeng.ops.embedded.EmbeddedStoreInfo;
import org.bandeng.wechat.WeChatAccount;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Logs the URLs, the login and the data location after startup. */
@Component
@RequiredArgsConstructor
@Slf4j
class StartupBanner {

    private final Environment environment;
    private final EmbeddedStoreInfo embedded;
    private final FirstAccount firstAccount;
    private final WeChatAccount weChat;

    @EventListener(ApplicationReadyEvent.class)
    void show() {
        if (environment.containsProperty(SettingArguments.COMMAND)) {
            return;
        }
        List<BilingualText> lines = lines();
        log.info(
                "Bandeng is ready.\n\n{}\n",
                lines.stream().map(BilingualText::english).collect(Collectors.joining("\n")));
        log.info("板凳已启动。\n\n{}\n", lines.stream().map(BilingualText::chinese).collect(Collectors.joining("\n")));
    }

    private List<BilingualText> lines() {
        String address = "http://localhost:" + environment.getProperty("local.server.port", "8080");
        boolean sandbox = weChat.isSandbox();
        List<BilingualText> lines = new ArrayList<>();
        if (sandbox) {
            lines.add(line("Resident's phone", "模拟手机", address + "/simulator"));
        }
        lines.add(line("Staff inbox", "收件箱", address + "/inbox"));
        lines.add(line("Staff login", "登录账号", login(firstAccount.password(), sandbox)));
        lines.add(line(
                "WeChat",
                "公众号",
                sandbox
                        ? new BilingualText(
                                "sandbox, no account needed; connect a real one at /inbox/setup",
                                "尚未接入，可直接试用；接入请打开 /inbox/setup")
                        : new BilingualText("account %s, webhook at /wechat", "%s，消息推送地址为 /wechat")
                                .formatted(weChat.appId())));
        lines.add(line("Data", "数据目录", embedded.dataDirectory()));
        lines.add(line("Embedded", "内置数据库", stores()));
        return lines;
    }

    /** Many people read logs. With a real WeChat account, this shows only the path of the password file. */
    private BilingualText login(Optional<String> password, boolean sandbox) {
        if (password.isEmpty()) {
            return new BilingualText("%s, with the password that was set", "%s，使用已设置的密码")
                    .formatted(FirstAccount.USERNAME);
        }
        return sandbox
                ? new BilingualText("%s / %s   (change it at /inbox/account)", "%s，密码 %s （请到 /inbox/account 修改）")
                        .formatted(FirstAccount.USERNAME, password.get())
                : new BilingualText("%s, with the password in %s", "%s，密码见文件 %s")
                        .formatted(
                                FirstAccount.USERNAME, embedded.dataDirectory().resolve("first-password"));
    }

    private BilingualText stores() {
        return embedded.portByName().entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(store -> new BilingualText("%s on 127.0.0.1:%d", "%s 127.0.0.1:%d")
                        .formatted(store.getKey(), store.getValue()))
                .reduce(new BilingualText("%s, %s", "%s，%s")::formatted)
                .orElseGet(() -> new BilingualText(
                        "nothing; PostgreSQL and Redis are those that were configured",
                        "未启用，使用自备的 PostgreSQL 和 Redis"));
    }

    /** A Chinese character takes two columns. */
    private static BilingualText line(String english, String chinese, Object value) {
        return new BilingualText("  %-17s %s", "  %-" + (17 - chinese.length()) + "s %s")
                .formatted(new BilingualText(english, chinese), value);
    }
}
