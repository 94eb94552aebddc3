package org.bandeng.community;

import java.nio.ByteBuffer;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.crypto.Encryption;
import org.bandeng.crypto.Secrets;
import org.bandeng.data.Sql;
import org.bandeng.data.UnitOfWork;
import org.bandeng.data.Write;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Repository;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Stores contact details, including those of residents without WeChat, who phone or have somebody else report. Phone numbers
 * are encrypted with a key from another table.
 */
@Repository
public class PhoneContacts {

    /** The retention period. These residents cannot request erasure themselves. */
    public static final Duration RETENTION = Duration.ofDays(365);

    private static final Write<Changed> UPDATE = Write.change(Changed.class, """
            update resident set name = given.name, phone = decode(given.phone, 'hex'), phone_hash = nullif(hash, '') from given
            where id = given.resident and erased_at is null and not starts_with(open_id, '%s')""".formatted(OpenId.OFFICE));

    private final Clock clock;
    private final Encryption encryption;
    private final Sql sql;

    PhoneContacts(Secrets secrets, Clock clock, Sql sql) {
        this.encryption = new Encryption(secrets, "phone");
        this.clock = clock;
        this.sql = sql;
    }

    /** Loads or creates the key. Must complete before contacts are added or read. */
    public Mono<Void> initialize() {
        // Earlier releases stored no hashes.
        return encryption
                .initialize()
                .thenMany(sql.query(
                        ResidentId.class, "select id from resident where phone is not null and phone_hash is null"))
                .concatMap(id -> contact(id).flatMap(known -> update(id, known.name, known.phone)))
                .then();
    }

    /**
     * Finds or adds a resident without WeChat, who is erased a year after their last call. The same number is the same caller.
     * It is never a resident who uses WeChat, because anybody can claim a number.
     * Call it in a transaction.
     *
     * @param name how to address the resident; may be empty
     * @param phone the call-back numbers; may be empty
     * @param mayAmend whether a known caller gains them; false for outsiders and for staff who serve only an area or a firm
     */
    public Mono<ResidentId> findOrAddCaller(String name, String phone, boolean mayAmend) {
        List<String> hashes = PhoneNumber.allIn(phone).stream()
                // Forms that demand a number get 00000000 from strangers.
                .filter(number -> number.digits().chars().distinct().count() > 1)
                .map(number -> encryption.hash(number.digits()))
                .sorted()
                .toList();
        return (hashes.isEmpty() ? Mono.<ResidentId>empty() : renewCaller(hashes))
                .delayUntil(id -> contact(id)
                        .filter(known -> mayAmend)
                        .map(known -> known.with(name, phone))
                        .flatMap(all -> update(id, all.name, all.phone)))
                .switchIfEmpty(add(name, phone));
    }

    /** The lock keeps two first calls from adding two residents. Of those that an earlier release added, the latest is taken. */
    private Mono<ResidentId> renewCaller(List<String> hashes) {
        return sql.execute(
                        "select pg_advisory_xact_lock(hashtextextended(hash, 0)) from unnest($1::text[]) hash", hashes)
                .then(sql.queryFirst(
                        ResidentId.class, """
                        update resident set erase_at = $2 where erased_at is null and id = (
                            select max(id) from resident where phone_hash = any($1::text[]) and starts_with(open_id, 'caller-'))
                        returning id""", hashes, clock.instant().plus(RETENTION)));
    }

    /** Adds a resident without WeChat in any case. Where the number may be known, use {@link #findOrAddCaller}. */
    public Mono<ResidentId> add(String name, String phone) {
        return add(OpenId::ofCaller, name, phone);
    }

    /** Adds a reporter that stands for a colleague or a system, and so is never rung. */
    public Mono<ResidentId> addInsider(String name) {
        return add(OpenId::ofInsider, name, "");
    }

    private Mono<ResidentId> add(Function<UUID, OpenId> openId, String name, String phone) {
        return Mono.defer(() -> sql.queryFirst(
                ResidentId.class,
                """
                        insert into resident (open_id, account, followed, name, phone, phone_hash, erase_at)
                        values ($1, '', false, $2, $3, nullif($4, ''), $5)
                        returning id""",
                openId.apply(UUID.randomUUID()),
                name,
                phone.isEmpty() ? null : encryption.encrypt(PhoneNumber.normalize(phone)),
                hash(phone),
                clock.instant().plus(RETENTION)));
    }

    /**
     * A resident's name and phone number.
     *
     * @param phone the unmasked numbers, as {@link PhoneNumber#normalize} writes them; empty if unknown
     */
    public record ContactDetails(String name, String phone) {

        private static final int MAX_NAME_LENGTH = 20;
        private static final int MAX_NUMBERS = 4;

        public List<PhoneNumber> numbers() {
            return PhoneNumber.allIn(phone);
        }

        /** Masks the numbers for staff who do not need to call: 138****5678. At least four digits are hidden. */
        public String masked() {
            return numbers().isEmpty()
                    ? new PhoneNumber(phone.replaceAll("[^0-9]", ""), "").masked()
                    : numbers().stream().map(PhoneNumber::masked).collect(Collectors.joining("、"));
        }

        /** Adds what a further call says. A household shares a number, so another name replaces none until there is no room, and never the first. */
        ContactDetails with(String otherName, String otherPhone) {
            Map<String, PhoneNumber> all = new LinkedHashMap<>();
            Stream.concat(numbers().stream(), PhoneNumber.allIn(otherPhone).stream())
                    .forEach(each -> all.merge(
                            each.digits(), each, (old, next) -> old.extension().isEmpty() ? next : old));
            List<PhoneNumber> kept = new ArrayList<>(all.values());
            // The first number identifies the caller, and the last ones are the newest.
            kept.subList(1, Math.max(1, kept.size() - MAX_NUMBERS + 1)).clear();
            return new ContactDetails(namesWith(otherName), PhoneNumber.join(kept));
        }

        private String namesWith(String other) {
            if (name.contains(other) || other.contains(name)) {
                return name.contains(other) ? name : other;
            }
            List<String> names = new ArrayList<>(List.of((name + "、" + other).split("、")));
            while (names.size() > 1 && String.join("、", names).length() > MAX_NAME_LENGTH) {
                names.remove(1);
            }
            return String.join("、", names);
        }

        /** Returns only the number by which the caller is recognised, which whoever reports in their name has given. */
        public ContactDetails firstNumberOnly() {
            return new ContactDetails(
                    "", PhoneNumber.join(numbers().stream().limit(1).toList()));
        }
    }

    /** Finds a resident who has no WeChat. */
    public Mono<ContactDetails> find(ResidentId resident) {
        return read(resident, "caller-");
    }

    /** Returns the name and the telephone number of any resident. Both may be empty. */
    public Mono<ContactDetails> contact(ResidentId resident) {
        return UnitOfWork.recall(Remembered.class)
                .filter(known -> known.resident.equals(resident))
                .map(known -> decrypt(known.stored))
                .switchIfEmpty(read(resident, ""));
    }

    /** The columns {@code name} and {@code phone} of a resident. */
    public record Stored(String name, @Nullable ByteBuffer phone) {}

    private record Remembered(ResidentId resident, Stored stored) {}

    /** Spares the caller's unit of work the query for a contact that it has read with the resident. */
    public static Mono<Void> remember(ResidentId resident, Stored stored) {
        return UnitOfWork.remember(new Remembered(resident, stored));
    }

    private Mono<ContactDetails> read(ResidentId resident, String prefix) {
        return sql.queryFirst(
                        Stored.class,
                        "select name, phone from resident where id = $1 and starts_with(open_id, $2)",
                        resident,
                        prefix)
                .map(this::decrypt);
    }

    private ContactDetails decrypt(Stored row) {
        return new ContactDetails(
                row.name, row.phone == null ? "" : PhoneNumber.normalize(encryption.decrypt(row.phone.duplicate())));
    }

    /** Updates a resident's name and phone number. Ignores erased residents and offices. */
    public Mono<Void> update(ResidentId resident, String name, String phone) {
        ByteBuffer secret = phone.isEmpty() ? null : encryption.encrypt(PhoneNumber.normalize(phone));
        return sql.write(
                        UPDATE,
                        new Changed(
                                resident,
                                name,
                                secret == null ? null : HexFormat.of().formatHex(secret.array()),
                                hash(phone)))
                .then(remember(resident, new Stored(name, secret)));
    }

    private record Changed(
            ResidentId resident, String name, @Nullable String phone, String hash) {}

    /** Returns the value of {@code phone_hash} for a number in any spelling, or the first of several; empty for an empty text. */
    public String hash(String phone) {
        return phone.isEmpty()
                ? ""
                : encryption.hash(PhoneNumber.allIn(phone).stream()
                        .findFirst()
                        .map(PhoneNumber::digits)
                        .orElse(phone));
    }

    /** Finds residents by a regular expression for their name or by their whole phone number. */
    public Flux<ResidentId> search(String nameRegex, String phone) {
        return sql.query(
                ResidentId.class,
                "select id from resident where name <> '' and name ~* $1 or phone_hash = $2",
                nameRegex,
                hash(phone));
    }

    /** Returns the names on the residents' contact cards. A resident without a name is left out. */
    public Mono<Map<ResidentId, String>> namesOf(List<ResidentId> residents) {
        return sql.query(
                        Named.class,
                        "select id, name from resident where id = any($1::bigint[]) and name <> ''",
                        residents)
                .collectMap(Named::id, Named::name);
    }

    /** Returns the name on a resident's contact card; an empty text if there is none. */
    public Mono<String> nameOf(ResidentId resident) {
        return namesOf(List.of(resident)).map(names -> names.getOrDefault(resident, ""));
    }

    private record Named(ResidentId id, String name) {}

    /** Adds a reporter that is not a person, such as a forum. It is never notified or erased. */
    public Mono<ResidentId> addOffice(String name) {
        return sql.queryFirst(
                ResidentId.class,
                "insert into resident (open_id, account, followed, name) values ($1 || gen_random_uuid(), '', false, $2) returning id",
                OpenId.OFFICE,
                name);
    }
}
