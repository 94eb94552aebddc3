package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.account.web.PublicAddress;
import org.bandeng.dialog.yaml.DialogFiles;
import org.bandeng.notification.Channel;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.publishing.DialogProperties;
import org.bandeng.support.Tags;
import org.bandeng.yaml.ProblemsException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Mistakes in menu.yaml and templates.yaml are reported with their position before WeChat is called. */
@Tag(Tags.SLOW)
class AccountFilesTest {

    @TempDir
    private Path parent;

    private Path folder;

    @BeforeEach
    void anEmptyFolder() throws IOException {
        folder = Files.createDirectory(parent.resolve("dialogs"));
    }

    @Test
    void theShippedMenuIsValid() {
        assertThat(menu(Path.of("dialogs")).entries())
                .extracting(AccountMenu.Entry::name)
                .contains("报修", "我的事");
    }

    @Test
    void aMissingMenuFileGivesNoEntries() {
        assertThat(menu(folder).entries()).isEmpty();
    }

    @Test
    void aMenuEntryThatStartsNoScriptIsRefused() {
        isRefused("""
                menu:
                  - name: 报修
                    click: 保修
                """, "dialogs/menu.yaml:3:12", "no script has \"保修\" under \"start\"");
    }

    @Test
    void aMenuNameThatIsTooLongIsRefused() {
        isRefused("""
                menu:
                  - name: 我要报修一盏灯
                    click: 人工
                """, "dialogs/menu.yaml:2:11", "WeChat shows 16");
    }

    @Test
    void moreThanThreeEntriesAreAMistake() {
        isRefused("""
                menu:
                  - { name: 一, click: 人工 }
                  - { name: 二, click: 人工 }
                  - { name: 三, click: 人工 }
                  - { name: 四, click: 人工 }
                """, "dialogs/menu.yaml:2:3", "1 to 3 entries here, not 4");
    }

    @Test
    void anEntryThatDoesNothingIsAMistake() {
        isRefused("""
                menu:
                  - name: 报修
                """, "dialogs/menu.yaml:2:5", "does nothing");
    }

    @Test
    void theShippedTemplatesApplyOnlyInTheSandbox() {
        assertThat(new MessageTemplates(Path.of("dialogs"), true).routesFor("resolved"))
                .containsExactly(
                        new DeliveryRoute(Channel.SUBSCRIBE, "sandbox-resolved"),
                        new DeliveryRoute(Channel.TEMPLATE, "sandbox-progress"));
        assertThat(new MessageTemplates(Path.of("dialogs"), false).routesFor("resolved"))
                .isEmpty();
        assertThat(new MessageTemplates(folder, true).routesFor("resolved")).isEmpty();
    }

    @Test
    void mistakesInTemplatesAreReportedWithTheirPosition() throws IOException {
        Files.writeString(folder.resolve("templates.yaml"), """
                progress:
                  template: abc
                  channel: templates
                  for: [acepted]
                  fields:
                    thinq1: "{ticket.number}"
                    thing2: "{ticket.nummer}"
                    const3: 已办结
                """);

        assertThatThrownBy(() -> new MessageTemplates(folder, true))
                .isInstanceOf(ProblemsException.class)
                .hasMessageContaining("templates.yaml:3:12: \"channel\" is template or subscribe")
                .hasMessageContaining("templates.yaml:4:8: there is no notice \"acepted\"; did you mean \"accepted\"?")
                .hasMessageContaining("templates.yaml:6:13: WeChat has no field \"thinq1\"; did you mean \"thing\"?")
                .hasMessageContaining(
                        "templates.yaml:7:13: a notice knows no \"ticket.nummer\"; did you mean \"ticket.number\"?")
                .hasMessageContaining("one of");
    }

    private void isRefused(String menu, String... words) {
        assertThatThrownBy(() -> {
                    Files.writeString(folder.resolve("menu.yaml"), menu);
                    menu(folder).entries();
                })
                .isInstanceOf(ProblemsException.class)
                .message()
                .contains(words);
    }

    private static AccountMenu menu(Path folder) {
        return new AccountMenu(
                new DialogProperties(folder),
                () -> DialogFiles.read(Path.of("dialogs").toAbsolutePath()).scripts(),
                mock(WeChatApi.class),
                mock(PublicAddress.class));
    }
}
