package org.bandeng.crypto;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.bandeng.data.CannotStartException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterKeyTest {

    private static final byte[] KEY = {1, 2, 3, 4};

    @TempDir
    private Path data;

    @Test
    void theKeyIsGeneratedOnceAndReadableOnlyByItsOwner() throws IOException {
        String encrypted = new MasterKey("", "", data).encrypt(KEY);

        assertThat(new MasterKey("", "", data).decrypt(encrypted)).isEqualTo(KEY);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data.resolve("master-key"))))
                .isEqualTo("rw-------");
        assertThat(data).isDirectoryNotContaining(file -> file.toString().endsWith(".part"));
    }

    @Test
    void rotationKeepsThePreviousKeyUsable() {
        String encrypted = new MasterKey("the former key", "", data).encrypt(KEY);

        MasterKey changed = new MasterKey("the new key", "the former key", data);

        assertThat(changed.isCurrent(encrypted)).isFalse();
        assertThat(changed.decrypt(encrypted)).isEqualTo(KEY);
        assertThat(changed.isCurrent(changed.encrypt(KEY))).isTrue();
    }

    @Test
    void anotherOneIsRefusedWithTheRemedy() {
        String encrypted = new MasterKey("the right key", "", data).encrypt(KEY);

        assertThatThrownBy(() -> new MasterKey("another key", "", data).decrypt(encrypted))
                .isInstanceOfSatisfying(
                        CannotStartException.class,
                        problem -> assertThat(problem.explanation().english()).contains("bandeng.master-key"));
    }
}
