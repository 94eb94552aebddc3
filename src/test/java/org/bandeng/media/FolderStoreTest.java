package org.bandeng.media;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderStoreTest {

    @TempDir
    private Path folder;

    @Test
    void replacingAnObjectLeavesNoTemporaryFile() {
        FolderStore store = new FolderStore(folder);
        store.put("a1.jpg", new byte[] {1, 2})
                .then(store.put("a1.jpg", new byte[] {3}))
                .block();
        assertThat(store.get("a1.jpg").block()).containsExactly(3);
        assertThat(folder.resolve("media").toFile().list()).containsExactly("a1.jpg");
    }

    @Test
    void anErasureCanBeRepeated() {
        FolderStore store = new FolderStore(folder);
        store.put("a1.jpg", new byte[] {1})
                .then(store.delete("a1.jpg"))
                .then(store.delete("a1.jpg"))
                .block();
        assertThat(store.get("a1.jpg").blockOptional()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"../outside.jpg", "/absent/outside.jpg", "a1.jpg.part"})
    void aKeyCannotNameOtherFiles(String key) {
        FolderStore store = new FolderStore(folder);
        assertThat(List.of(store.get(key), store.put(key, new byte[0]), store.delete(key)))
                .allSatisfy(access -> assertThatThrownBy(access::block).isInstanceOf(IllegalArgumentException.class));
    }
}
