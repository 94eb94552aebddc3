package org.bandeng.conversation.inbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.conversation.inbound.OverloadIT.greeting;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.bandeng.community.OpenId;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** All places are taken when each test begins. */
@Tag(Tags.SLOW)
class TurnAdmissionTest {

    private static final Duration LONG = Duration.ofMinutes(5);

    private final TurnAdmission admission = new TurnAdmission();

    @BeforeEach
    void takeAllPlaces() {
        for (int turn = 0; turn < TurnAdmission.MAX_TURNS; turn++) {
            assertThat(enter("oOther" + turn, LONG, false)).isCompletedWithValue(true);
        }
    }

    @Test
    void aFreePlaceGoesToTheLongestWait() {
        CompletableFuture<Boolean> first = enter("oFirst", LONG, false);
        CompletableFuture<Boolean> second = enter("oSecond", LONG, false);

        admission.leave();

        assertThat(first).isCompletedWithValue(true);
        assertThat(second).isNotDone();
    }

    @Test
    void backgroundWorkGivesWayBeforeKeptMessagesDo() {
        IntStream.range(0, TurnAdmission.MAX_TURNS / 2).forEach(turn -> admission.leave());

        assertThat(admission.isBusy()).isTrue();
        assertThat(admission.giveWay(new OpenId("oKept")).toFuture()).isCompleted();

        IntStream.range(1, TurnAdmission.MAX_TURNS / 2).forEach(turn -> admission.leave());

        assertThat(admission.isBusy()).isFalse();
    }

    @Test
    void aKeptMessageWaitsForAFreePlaceUnlessItsSenderIsInDanger() {
        admission.noteEmergency(new OpenId("oFire"));
        CompletableFuture<Void> lamp = admission.giveWay(new OpenId("oLamp")).toFuture();

        assertThat(lamp).isNotDone();
        assertThat(admission.giveWay(new OpenId("oFire")).toFuture()).isCompleted();

        admission.leave();

        assertThat(lamp).succeedsWithin(LONG);
    }

    @Test
    void anEmergencyOvertakesAndSoDoesItsAddress() {
        CompletableFuture<Boolean> lamp = enter("oLamp", LONG, false);

        assertThat(enter("oFire", LONG, true).join()).isTrue();
        assertThat(enter("oFire", LONG, false)).isCompletedWithValue(true);
        assertThat(lamp).isNotDone();
    }

    @Test
    void theAddressBeforeAnEmergencyOvertakesWithIt() {
        CompletableFuture<Boolean> address = enter("oFire", LONG, false);

        assertThat(enter("oFire", LONG, true).join()).isTrue();
        assertThat(address).isCompletedWithValue(true);
    }

    @Test
    void aFailedCheckForDangerCostsNoPlace() {
        assertThat(admission
                        .enter(greeting("oLamp"), Duration.ZERO, () -> {
                            throw new IllegalStateException("broken");
                        })
                        .block())
                .isFalse();

        admission.leave();

        assertThat(enter("oNeighbour", LONG, false)).isCompletedWithValue(true);
    }

    @Test
    void anEmergencyIsNeverKeptForLackOfTime() {
        assertThat(enter("oFire", Duration.ZERO, true).join()).isTrue();
    }

    @Test
    void aLaterMessageStaysBehindOneThatWasKept() {
        CompletableFuture<Boolean> later = enter("oLamp", LONG, false);
        CompletableFuture<Boolean> neighbour = enter("oNeighbour", LONG, false);
        assertThat(enter("oLamp", Duration.ZERO, false).join()).isFalse();

        admission.leave();

        assertThat(later.join()).isFalse();
        assertThat(neighbour).isCompletedWithValue(true);
    }

    @Test
    void aKeptMessageTakesNoPlace() {
        assertThat(enter("oLamp", Duration.ZERO, false).join()).isFalse();

        admission.leave();

        assertThat(enter("oNeighbour", LONG, false)).isCompletedWithValue(true);
        assertThat(enter("oThird", LONG, false)).isNotDone();
    }

    @Test
    void theQueueIsShortFromAWaitInVainUntilItIsEmpty() {
        fillTheQueueOfAnOverload();
        assertThat(enter("oLate", LONG, false).join()).isFalse();

        admission.leave();
        assertThat(enter("oNeighbour", LONG, false)).isNotDone();

        IntStream.range(0, TurnAdmission.MAX_WAITING_IN_OVERLOAD).forEach(turn -> admission.leave());
        assertThat(admission.isOverloaded()).isFalse();
    }

    @Test
    void anEmergencyAndItsAddressOvertakeAFullQueue() {
        CompletableFuture<Boolean> address = enter("oFire", LONG, false);
        fillTheQueueOfAnOverload();

        assertThat(enter("oGas", LONG, true).join()).isTrue();
        assertThat(enter("oFire", LONG, true).join()).isTrue();
        assertThat(address).isCompletedWithValue(true);
    }

    @Test
    void aMessageStaysBehindOneThatIsStillCheckedForDanger() {
        fillTheQueueOfAnOverload();
        CompletableFuture<Boolean> isEmergency = new CompletableFuture<>();
        CompletableFuture<Boolean> first =
                admission.enter(greeting("oLamp"), LONG, isEmergency::join).toFuture();
        admission.leave();

        CompletableFuture<Boolean> second = enter("oLamp", LONG, false);
        IntStream.range(0, TurnAdmission.MAX_WAITING_IN_OVERLOAD).forEach(turn -> admission.leave());
        isEmergency.complete(false);

        assertThat(first.join()).isFalse();
        assertThat(second.join()).isFalse();
    }

    @Test
    void aTurnGivesUpItsPlaceOnceWhenItEndsOrStalls() {
        CompletableFuture<Boolean> first = enter("oFirst", LONG, false);
        CompletableFuture<Boolean> second = enter("oSecond", LONG, false);
        CompletableFuture<Boolean> third = enter("oThird", LONG, false);

        admission.inPlace(Mono.empty()).block();
        assertThat(first).isCompletedWithValue(true);
        Disposable stalled = admission.inPlace(Mono.never()).subscribe();
        assertThat(second.join()).isTrue();
        stalled.dispose();

        assertThat(third).isNotDone();
    }

    private CompletableFuture<Boolean> enter(String sender, Duration patience, boolean emergency) {
        return admission.enter(greeting(sender), patience, () -> emergency).toFuture();
    }

    private void fillTheQueueOfAnOverload() {
        IntStream.range(0, TurnAdmission.MAX_WAITING_IN_OVERLOAD)
                .forEach(sender ->
                        assertThat(enter("oEarly" + sender, LONG, false)).isNotDone());
        assertThat(enter("oInVain", Duration.ZERO, false).join()).isFalse();
        assertThat(admission.isOverloaded()).isTrue();
    }
}
