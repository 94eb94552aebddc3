package org.bandeng.community;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which ids are accepted from WeChat, and that they stay out of logs. */
class OpenIdTest {

    private static final String REAL = "oLVPpjqs9BhvzwPj5A-vTYAX_GLc";

    @ParameterizedTest
    @ValueSource(strings = {"", "oLVP pjqs", "oLVPpjqs\n", "oLVP|pjqs", "oLVP:*", "../oLVP", "ｏＬＶＰ"})
    void whatCouldForgeAKeyIsRefusedWithoutBeingQuoted(String value) {
        assertThatIllegalArgumentException().isThrownBy(() -> new OpenId(value)).withMessageNotContaining("oLVP");
    }

    @Test
    void anIdHasAtMost64Characters() {
        assertThatCode(() -> new OpenId("o".repeat(64))).doesNotThrowAnyException();
        assertThatIllegalArgumentException().isThrownBy(() -> new OpenId("o".repeat(65)));
    }

    @Test
    void aLoggedResidentDoesNotShowTheId() {
        Resident resident =
                new Resident(new ResidentId(1), new OpenId(REAL), "gh_1", true, null, "", null, false, false, false);

        assertThat(resident.toString()).doesNotContain(REAL);
    }

    @Test
    void callersAndOfficesAreToldFromFollowers() {
        UUID id = new UUID(1, 2);

        assertThat(new OpenId(REAL)).returns(false, OpenId::isCaller).returns(false, OpenId::isOffice);
        assertThat(OpenId.ofCaller(id)).returns(true, OpenId::isCaller).returns(false, OpenId::isOffice);
        assertThat(new OpenId(OpenId.OFFICE + id))
                .returns(true, OpenId::isCaller)
                .returns(true, OpenId::isOffice);
    }
}
