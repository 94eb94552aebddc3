package org.bandeng.ops.embedded;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/** Validates the settings that can be checked without a store, before anything starts. */
final class StartupChecks {

    private StartupChecks() {}

    /** @throws CannotStartException for the first wrong setting */
    static void check(ConfigurableEnvironment environment) throws IOException {
        FormerSettings.apply(environment);
        ConfigurationPropertiesValidator.check(environment);
        Path dialogs = Path.of(environment.getProperty("bandeng.dialogs.path", "./dialogs"))
                .toAbsolutePath()
                .normalize();
        createDialogFolder(dialogs);
        if (!environment.getProperty("bandeng.wechat.app-id", "").isBlank()) {
            checkAccount(environment, "bandeng.wechat.secret");
            checkAccount(environment, "bandeng.wechat.token");
        }
        Binder settings = Binder.get(environment);
        settings.bind("bandeng.community.import", Bindable.listOf(Path.class))
                .orElse(List.of())
                .forEach(StartupChecks::checkFile);
        int port = settings.bind("server.port", Integer.class).orElse(8080);
        String address = environment.getProperty("server.address");
        if (port > 0) {
            checkPort(port, address);
        }
    }

    /** An empty folder gets the shipped scripts later. */
    private static void createDialogFolder(Path dialogs) {
        try {
            if (!Files.isDirectory(dialogs)) {
                Files.createDirectories(dialogs);
            }
        } catch (IOException e) {
            throw new CannotStartException(
                    new BilingualText(
                                    "There is no folder \"%s\" for the dialog scripts, and it cannot be created.",
                                    "对话脚本目录“%s”不存在，也无法创建。")
                            .formatted(dialogs),
                    new BilingualText(
                            "Start the program in a folder that this user may write, or set bandeng.dialogs.path.",
                            "请在当前用户可写的目录下启动，或设置 bandeng.dialogs.path。"),
                    e);
        }
    }

    private static void checkAccount(ConfigurableEnvironment environment, String setting) {
        if (environment.getProperty(setting, "").isBlank()) {
            throw new CannotStartException(
                    new BilingualText(
                                    "bandeng.wechat.app-id is set, but %s is not.",
                                    "设置了 bandeng.wechat.app-id，但没有设置 %s。")
                            .formatted(setting),
                    new BilingualText(
                            "Copy it from 微信开发者平台 (developers.weixin.qq.com/platform).",
                            "请从微信开发者平台（developers.weixin.qq.com/platform）复制。"));
        }
    }

    private static void checkFile(Path file) {
        if (!Files.isReadable(file)) {
            throw new CannotStartException(
                    new BilingualText("There is no file \"%s\" that this user may read.", "文件“%s”不存在，或当前用户无权读取。")
                            .formatted(file),
                    new BilingualText("Correct bandeng.community.import.", "请检查 bandeng.community.import。"));
        }
    }

    private static void checkPort(int port, @Nullable String address) {
        try {
            new ServerSocket(port, 1, address == null ? null : InetAddress.getByName(address)).close();
        } catch (IOException e) {
            throw CannotStartException.temporary(
                    new BilingualText("Port %d cannot be used: %s.", "端口 %d 无法使用：%s。").formatted(port, e.getMessage()),
                    new BilingualText(
                                    "Stop the program that uses it, or choose another port: SERVER_PORT=%d",
                                    "请停止占用它的程序，或换一个端口：SERVER_PORT=%d")
                            .formatted(port + 1),
                    e);
        }
    }
}
