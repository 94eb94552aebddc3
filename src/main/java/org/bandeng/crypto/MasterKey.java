package org.bandeng.crypto;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HexFormat;
import java.util.Optional;
import org.bandeng.data.BilingualText;
import org.bandeng.data.CannotStartException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.security.crypto.encrypt.Encryptors;
import org.springframework.stereotype.Component;

/**
 * The key that encrypts the application's other keys. It comes from a setting or a file, never from the database. A copy of the
 * database alone therefore reveals no phone numbers.
 */
@Component
class MasterKey {

    private static final int KEY_BYTES = 32;

    /** The API requires a salt. A fixed one is enough, because each ciphertext has its own random part. */
    private static final String SALT = "62616e64656e67";

    private final Path file;
    private final BytesEncryptor current;
    private final Optional<BytesEncryptor> previous;

    /**
     * @param setting the key; if empty, the key file in the data directory is used, and created if missing
     * @param former the previous key during a key rotation; otherwise empty
     */
    MasterKey(
            @Value("${bandeng.master-key:}") String setting,
            @Value("${bandeng.previous-master-key:}") String former,
            @Value("${bandeng.data-dir}") Path dataDirectory) {
        this.file = dataDirectory.toAbsolutePath().normalize().resolve("master-key");
        this.current = Encryptors.stronger(setting.isBlank() ? readOrCreateKeyFile() : setting.strip(), SALT);
        this.previous = former.isBlank() ? Optional.empty() : Optional.of(Encryptors.stronger(former.strip(), SALT));
    }

    private String readOrCreateKeyFile() {
        try {
            if (!Files.exists(file)) {
                create();
            }
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new UncheckedIOException("The master key cannot be read or written: " + file, e);
        }
    }

    private void create() throws IOException {
        byte[] key = RandomCodes.bytes(KEY_BYTES);
        Path folder = Files.createDirectories(file.getParent());
        FileAttribute<?>[] ownOnly = Files.getFileStore(folder).supportsFileAttributeView("posix")
                ? new FileAttribute<?>[] {
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"))
                }
                : new FileAttribute<?>[0];
        Path part = Files.createTempFile(folder, "master-key", ".part", ownOnly);
        Files.writeString(part, HexFormat.of().formatHex(key) + "\n");
        try {
            // Another instance may share this folder and get there first. Creating a link is atomic.
            Files.createLink(file, part);
        } catch (FileAlreadyExistsException e) {
            // Use the other instance's key.
        } finally {
            Files.delete(part);
        }
    }

    String encrypt(byte[] key) {
        return HexFormat.of().formatHex(current.encrypt(key));
    }

    /**
     * Decrypts the output of {@link #encrypt}.
     *
     * @throws CannotStartException if neither the current nor the previous key fits
     */
    byte[] decrypt(String encrypted) {
        byte[] bytes = HexFormat.of().parseHex(encrypted);
        return tryDecrypt(current, bytes)
                .or(() -> previous.flatMap(key -> tryDecrypt(key, bytes)))
                .orElseThrow(() -> new CannotStartException(
                        new BilingualText(
                                "The master key is not the one that this database was used with.",
                                "主密钥与这个数据库原来使用的不一致。"),
                        new BilingualText(
                                        "Copy \"%s\" from the machine or the backup that has it, or set bandeng.master-key.",
                                        "请从原服务器或备份中取回“%s”，或设置 bandeng.master-key。")
                                .formatted(file)));
    }

    /** Returns whether the value was encrypted with the current key. */
    boolean isCurrent(String encrypted) {
        return tryDecrypt(current, HexFormat.of().parseHex(encrypted)).isPresent();
    }

    private static Optional<byte[]> tryDecrypt(BytesEncryptor key, byte[] bytes) {
        try {
            return Optional.of(key.decrypt(bytes));
        } catch (IllegalStateException | IllegalArgumentException wrongKey) {
            return Optional.empty();
        }
    }
}
