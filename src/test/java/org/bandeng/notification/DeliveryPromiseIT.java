package org.bandeng.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.LongStream;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.data.Sql;
import org.bandeng.data.StoreTimeouts;
import org.bandeng.notification.staff.StaffMessages;
import org.bandeng.support.MutableClock;
import org.bandeng.support.PreparedData;
import org.bandeng.support.SearchSize;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests delivery under random events, messaging windows, errors and crashes. Every message ends up delivered once, or
 * marked as held, failed or unconfirmed with a reason. No attempt is made that the message quota rules out.
 */
@Isolated("A send that takes 400 ms counts as a crash")
@Tag(Tags.FAULTS)
class DeliveryPromiseIT {

    private static final int SEEDS = SearchSize.of(12, 40);
    private static final int STEPS = 60;
    private static final Duration LONGER_THAN_A_LEASE = DeliveryQueue.LEASE.plusSeconds(1);
    private static final Duration CRASH = Duration.ofMillis(400);

    private static TestProgram program;

    @BeforeAll
    static void aProgramThatSendsNothingByItself() {
        program = TestProgram.start(PreparedData.directory(), TestEnvironment.arguments());
        program.bean(OutboxRelay.class).stop();
    }

    @AfterAll
    static void end() {
        program.close();
    }

    @TestFactory
    List<DynamicTest> everyMessageIsShownOnceOrVisiblyHeld() {
        return LongStream.range(0, SEEDS)
                .mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> new Story(seed).play()))
                .toList();
    }

    private static final class Story {

        private final Random chance;
        private final MutableClock clock = new MutableClock(TestTime.now().truncatedTo(ChronoUnit.MILLIS));
        private final UnreliableDelivery platform;
        private final MessageQuota messageQuota;
        private final Outbox outbox;
        private final OutboxRelay relay;
        private final List<ResidentId> residents = new ArrayList<>();
        private final List<Long> messages = new ArrayList<>();

        Story(long seed) {
            this.chance = new Random(seed);
            this.platform = new UnreliableDelivery(chance, clock);
            DatabaseClient database = program.bean(DatabaseClient.class);
            TransactionalOperator transaction = program.bean(TransactionalOperator.class);
            this.messageQuota = new MessageQuota(program.bean(AccountChannels.class), program.bean(Sql.class), clock);
            this.outbox = new Outbox(
                    program.bean(AccountChannels.class),
                    program.bean(Sql.class),
                    program.bean(JsonMapper.class),
                    program.bean(StoreTimeouts.class),
                    clock);
            Sql sql = program.bean(Sql.class);
            DeliveryQueue queue = new DeliveryQueue(sql, program.bean(JsonMapper.class), clock);
            MessageSender sender = new MessageSender(
                    queue,
                    new DeliveryAttemptRepository(sql, outbox, queue, messageQuota, transaction, clock),
                    new RouteSelector(messageQuota, Story::routes, program.bean(QuotaReserve.class), List.of()),
                    program.bean(AlarmReserve.class),
                    program.bean(HeldSummaries.class),
                    program.bean(NoticeSource.class),
                    messageQuota,
                    new HomeVisitTasks(sql, clock),
                    program.bean(NumberedMenus.class),
                    program.bean(LateMessages.class),
                    program.bean(Promises.class),
                    program.bean(StaffMessages.class),
                    program.bean(AccountChannels.class),
                    platform,
                    program.bean(ChangeFeed.class),
                    new SimpleMeterRegistry(),
                    program.bean(StoreTimeouts.class),
                    clock);
            this.relay = new OutboxRelay(
                    outbox,
                    queue,
                    sender,
                    messageQuota,
                    Story::routes,
                    platform,
                    () -> false,
                    program.bean(StoreTimeouts.class),
                    Duration.ofSeconds(1));
        }

        private static List<DeliveryRoute> routes(String notice) {
            return notice.equals("accepted")
                    ? List.of(
                            new DeliveryRoute(Channel.SUBSCRIBE, "T_ONCE"),
                            new DeliveryRoute(Channel.TEMPLATE, "T_ANY"))
                    : List.of();
        }

        void play() {
            program.rows("delete from delivery_attempt returning id");
            program.rows("delete from home_visit_task returning message_id");
            program.rows("delete from delivery returning message_id");
            for (int i = 0; i < 4; i++) {
                residents.add(newResident());
            }
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            everythingWorksAgain();
            assertThat(platform.needlessTries()).isEmpty();
            messages.forEach(this::isShownOnceOrVisiblyHeld);
        }

        private void step() {
            ResidentId resident = residents.get(chance.nextInt(residents.size()));
            switch (chance.nextInt(10)) {
                case 0, 1, 2 -> messages.add(put(resident));
                case 3 -> interacts(resident, MessagingWindow.MESSAGE);
                case 4 -> interacts(resident, MessagingWindow.TAP);
                case 5 -> {
                    platform.consents(resident);
                    messageQuota.recordConsent(resident, "T_ONCE", true).block();
                }
                case 6 -> {
                    platform.unfollows(resident);
                    program.rows("update resident set followed = false where id = %d returning id"
                            .formatted(resident.value()));
                }
                case 7 -> clock.goOn(Duration.ofSeconds(chance.nextInt(90)));
                case 8 -> clock.goOn(Duration.ofHours(chance.nextInt(60)));
                default -> drainOrCrash();
            }
        }

        /** Drains the outbox. After a simulated crash, advances the clock until the leases have expired. */
        private void drainOrCrash() {
            boolean crashed = Boolean.TRUE.equals(relay.drain(() -> true)
                    .thenReturn(false)
                    .timeout(CRASH, Mono.just(true))
                    .block());
            if (crashed) {
                clock.goOn(LONGER_THAN_A_LEASE);
            }
        }

        private void interacts(ResidentId resident, MessagingWindow messagingWindow) {
            platform.interacts(resident, messagingWindow);
            program.rows("update resident set followed = true where id = %d returning id".formatted(resident.value()));
            messageQuota
                    .openWindow(resident, messagingWindow, clock.instant())
                    .then(outbox.releaseHeld(resident))
                    .block();
        }

        private long put(ResidentId resident) {
            boolean notice = chance.nextBoolean();
            OutgoingMessage.Options options = new OutgoingMessage.Options(
                    notice ? "accepted" : "reply",
                    Map.of(),
                    Map.of(),
                    null,
                    null,
                    null,
                    null,
                    chance.nextBoolean(),
                    false);
            outbox.put(new OutgoingMessage(
                            resident,
                            OutgoingMessage.Author.SYSTEM,
                            null,
                            "words",
                            options,
                            Duration.ZERO,
                            Priority.NORMAL))
                    .block();
            return (Long) program.value("select max(id) from message where resident_id = " + resident.value());
        }

        private void everythingWorksAgain() {
            platform.works();
            for (int round = 0; round < 8; round++) {
                clock.goOn(Duration.ofMinutes(11));
                residents.forEach(resident -> interacts(resident, MessagingWindow.MESSAGE));
                relay.drain(() -> true).block();
            }
        }

        private void isShownOnceOrVisiblyHeld(long message) {
            Map<String, Object> row = program.rows(
                            "select status, coalesce(problem, '') as problem from delivery where message_id = "
                                    + message)
                    .get(0);
            String status = (String) row.get("status");
            long shown = platform.timesShown(message);
            switch (status) {
                case "sent" ->
                    assertThat(shown).as("message %d is sent", message).isEqualTo(1);
                case "unconfirmed" -> {
                    assertThat(shown).as("message %d is unconfirmed", message).isLessThanOrEqualTo(1);
                    assertThat(row.get("problem")).asString().isNotEmpty();
                }
                case "held", "failed" -> {
                    assertThat(shown).as("message %d is %s", message, status).isZero();
                    assertThat(row.get("problem")).asString().isNotEmpty();
                }
                default -> throw new AssertionError("Message %d still stands as %s".formatted(message, status));
            }
        }

        private ResidentId newResident() {
            Object id = program.value("insert into resident (open_id, account) values ('o%s', 'gh') returning id"
                    .formatted(UUID.randomUUID().toString().replace("-", "")));
            return new ResidentId((Long) id);
        }
    }
}
