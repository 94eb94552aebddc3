package org.bandeng.wechat;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.bandeng.wechat.webhook.MessageSignature;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which signatures the account accepts while its token is rotated. */
class WeChatAccountTest {

    private static final URI WECHAT = URI.create("https://api.weixin.qq.com");
    private static final WeChatAccount.Credentials ACCOUNT = new WeChatAccount.Credentials(
            "wx123", "app-secret", List.of("current", "previous"), List.of(), () -> WECHAT, () -> WECHAT);

    @ParameterizedTest
    @CsvSource({"current, current", "previous, previous", "retired,", "'',"})
    void onlyTheCurrentAndThePreviousTokenSignCalls(String signedWith, @Nullable String found) {
        String signature = MessageSignature.of(signedWith, "1795400000", "42");

        assertThat(ACCOUNT.tokenOf(signature, "1795400000", "42").orElse(null)).isEqualTo(found);
    }

    @Test
    void aSignatureFitsNoOtherCallAndCannotBeLeftOut() {
        String signature = MessageSignature.of("current", "1795400000", "42");

        assertThat(ACCOUNT.tokenOf(signature, "1795400001", "42")).isEmpty();
        assertThat(ACCOUNT.tokenOf(signature, "1795400000", "43")).isEmpty();
        assertThat(ACCOUNT.tokenOf("", "1795400000", "42")).isEmpty();
    }

    @Test
    void aLoggedAccountShowsNoSecrets() {
        assertThat(ACCOUNT.toString()).contains("wx123").doesNotContain("app-secret", "current", "previous");
    }
}
