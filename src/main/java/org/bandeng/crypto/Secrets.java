package org.bandeng.crypto;

import java.util.HexFormat;
import lombok.RequiredArgsConstructor;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores generated keys that all instances share. Each is encrypted with the {@link MasterKey}. */
@Repository
@RequiredArgsConstructor
public class Secrets {

    /** The prefix of an encrypted key. Earlier releases stored keys unencrypted. */
    static final String ENCRYPTED = "encrypted:";

    private final Sql sql;
    private final MasterKey master;

    /**
     * Returns a key, generating it on first use.
     *
     * @param name the key's purpose
     * @param bytes the key's length
     */
    public Mono<byte[]> key(String name, int bytes) {
        return Mono.defer(() -> {
            byte[] fresh = RandomCodes.bytes(bytes);
            return sql.execute(
                            "insert into secret (name, value) values ($1, $2) on conflict (name) do nothing",
                            name,
                            ENCRYPTED + master.encrypt(fresh))
                    .then(sql.queryFirst(String.class, "select value from secret where name = $1", name))
                    .flatMap(value -> decryptAndUpgrade(name, value));
        });
    }

    /** Decodes a stored key. Re-encrypts it with the current master key if it was unencrypted or used the previous one. */
    private Mono<byte[]> decryptAndUpgrade(String name, String value) {
        boolean encrypted = value.startsWith(ENCRYPTED);
        String text = encrypted ? value.substring(ENCRYPTED.length()) : value;
        byte[] key = encrypted ? master.decrypt(text) : HexFormat.of().parseHex(text);
        return encrypted && master.isCurrent(text)
                ? Mono.just(key)
                : sql.execute(
                                "update secret set value = $1 where name = $2 and value = $3",
                                ENCRYPTED + master.encrypt(key),
                                name,
                                value)
                        .thenReturn(key);
    }
}
