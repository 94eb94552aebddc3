package org.bandeng.community;

import java.util.HexFormat;
import org.bandeng.data.RandomCodes;
import org.bandeng.data.Sql;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Keys that the program made for itself, shared by all instances; each is encrypted with the {@link MasterKey}. */
@Repository
public class Secrets {

    /** Before a key that is encrypted; those of earlier releases were not. */
    private static final String ENCRYPTED = "encrypted:";

    private final Sql sql;
    private final MasterKey master;

    Secrets(Sql sql, MasterKey master) {
        this.sql = sql;
        this.master = master;
    }

    /**
     * A key; made when it is asked for the first time.
     *
     * @param name what it is for
     * @param bytes how long it is
     */
    public Mono<byte[]> key(String name, int bytes) {
        return Mono.defer(() -> {
            byte[] fresh = RandomCodes.bytes(bytes);
            return sql.execute(
                            "insert into secret (name, value) values ($1, $2) on conflict (name) do nothing",
                            name,
                            ENCRYPTED + master.encrypt(fresh))
                    .then(sql.queryFirst(String.class, "select value from secret where name = $1", name))
                    .flatMap(value -> opened(name, value));
        });
    }

    /** A key that is not encrypted, or with the previous master key, is now encrypted with the current one. */
    private Mono<byte[]> opened(String name, String value) {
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
