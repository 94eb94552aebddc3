package org.bandeng.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.bandeng.data.ValidationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VerificationFileTest {

    private static final VerificationFile FILE =
            new VerificationFile("MP_verify_Ab3dEfGh12345678.txt", "Ab3dEfGh12345678");

    @ParameterizedTest
    @ValueSource(strings = {"Ab3dEfGh12345678", "MP_verify_Ab3dEfGh12345678", "MP_verify_Ab3dEfGh12345678.txt"})
    void nameOrContentMayBePasted(String text) {
        assertThat(VerificationFile.pasted(text)).isEqualTo(FILE);
    }

    @Test
    void aSecondDownloadKeepsWeChatsName() {
        assertThat(VerificationFile.uploaded("MP_verify_Ab3dEfGh12345678 (1).txt", "Ab3dEfGh12345678\r\n"))
                .isEqualTo(FILE);
    }

    @ParameterizedTest
    @CsvSource({"notes.txt, Ab3dEfGh12345678", "MP_verify_Ab3d.txt, <html>", "MP_verify_Ab3d.txt, ''"})
    void otherFilesAreRefused(String name, String content) {
        assertThatThrownBy(() -> VerificationFile.uploaded(name, content)).isInstanceOf(ValidationException.class);
    }
}
