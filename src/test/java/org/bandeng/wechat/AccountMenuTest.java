package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.bandeng.dialog.Scripts;
import org.bandeng.publishing.DialogProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountMenuTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            { name: 公告, view: example.org } | begins with / or https://
            { name: 公告, view: 'javascript:go()' } | begins with / or https://
            { name: 更多, entries: [] } | not 0
            { name: 社区公告栏ab, view: /r } | has 17 bytes
            """)
    void refusesEntriesThatWeChatWouldRefuse(String entry, String problem) {
        assertThatThrownBy(() -> read(entry)).hasMessageContaining(problem);
    }

    @Test
    void aSubmenuAllowsLongerNames() throws IOException {
        assertThat(read("{ name: 更多, entries: [{ name: 扫一扫楼门口的二维码, scancode_push: door }] }")
                        .entries())
                .containsExactly(new AccountMenu.Entry("扫一扫楼门口的二维码", "scancode_push", "door", List.of()));
    }

    @Test
    void aSubmenuHoldsAtMostFiveEntries() {
        assertThatThrownBy(() -> read("{ name: 更多, entries: [" + "{ name: 公告, view: /r },".repeat(6) + "] }"))
                .hasMessageContaining("1 to 5 entries here, not 6");
    }

    @Test
    void aKeyIsMeasuredInBytes() {
        assertThatThrownBy(() -> read("{ name: 扫码, scancode_push: " + "门".repeat(43) + " }"))
                .hasMessageContaining("at most 128 bytes");
    }

    private AccountMenu.Entry read(String entry) throws IOException {
        Files.writeString(folder.resolve("menu.yaml"), "menu: [" + entry + "]");
        return new AccountMenu(new DialogProperties(folder), () -> new Scripts(List.of(), null), null, null)
                .entries()
                .get(0);
    }
}
