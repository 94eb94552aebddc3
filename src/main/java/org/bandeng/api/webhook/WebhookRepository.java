package org.bandeng.api.webhook;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.bandeng.community.StaffId;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.Sql;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Mono;

/** Stores the webhooks, with their addresses and secrets encrypted. */
@Repository
public class WebhookRepository implements SmartInitializingSingleton {

    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    private final Sql sql;
    private final Encryption encryption;
    private final AtomicLong additions = new AtomicLong();

    /** The count of additions before the last read that found nothing. So a slow read cannot hide a webhook that is newer. */
    private volatile long emptyAt = -1;

    WebhookRepository(Sql sql, Secrets secrets) {
        this.sql = sql;
        this.encryption = new Encryption(secrets, "webhook");
    }

    private record Row(long id, StaffId staff, String name, ByteBuffer url, ByteBuffer secret) {}

    @Override
    public void afterSingletonsInstantiated() {
        encryption.initialize().then(all()).block(STARTUP_TIMEOUT);
    }

    /** Returns whether there is no webhook, without a query. Another instance's addition is known after {@code bandeng.job-interval}. */
    boolean isEmpty() {
        return emptyAt == additions.get();
    }

    public Mono<List<Webhook>> all() {
        return Mono.fromSupplier(additions::get)
                .flatMap(before -> sql.query(Row.class, "select * from webhook order by id")
                        .map(this::decrypted)
                        .collectList()
                        .doOnNext(found -> emptyAt = found.isEmpty() ? before : -1));
    }

    /** Finds a webhook; empty if there is none. */
    public Mono<Webhook> find(long id) {
        return sql.queryFirst(Row.class, "select * from webhook where id = $1", id)
                .map(this::decrypted);
    }

    /** Adds a webhook with a new secret. Call it outside a transaction. */
    public Mono<Webhook> add(StaffId account, String name, URI url) {
        return sql.queryFirst(
                        Row.class,
                        "insert into webhook (staff_id, name, url, secret) values ($1, $2, $3, $4) returning *",
                        account,
                        name,
                        encryption.encrypt(url.toString()),
                        encryption.encrypt(Webhook.newSecret()))
                .map(this::decrypted)
                .doOnNext(added -> additions.incrementAndGet());
    }

    /** Deletes a webhook with its deliveries and returns it; empty if there is none. */
    public Mono<Webhook> delete(long id) {
        return sql.queryFirst(Row.class, "delete from webhook where id = $1 returning *", id)
                .map(this::decrypted);
    }

    private Webhook decrypted(Row row) {
        return new Webhook(
                row.id, row.staff, row.name, URI.create(encryption.decrypt(row.url)), encryption.decrypt(row.secret));
    }
}
