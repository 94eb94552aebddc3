package org.bandeng.simulation;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Set;
import org.bandeng.sandbox.Fault;
import org.bandeng.wechat.rights.AccountKind;

/** What nobody in the estate decides: the passing of time, and what WeChat allows. */
final class WorldSteps {

    /** The first step of a month. The kinds take turns, and the one that most offices have comes twice. */
    static final StepKind ACCOUNT = StepKind.of("account", 0)
            .with(
                    "UNVERIFIED_SUBSCRIPTION",
                    "VERIFIED_SERVICE",
                    "VERIFIED_SUBSCRIPTION",
                    "UNVERIFIED_SERVICE",
                    "VERIFIED_SERVICE")
            .does(move -> {
                move.town().weChat().play(AccountKind.valueOf(move.value()));
                return true;
            });

    private WorldSteps() {}

    static List<StepKind> all() {
        return List.of(
                ACCOUNT,
                StepKind.of("wait", 18)
                        .with("PT5M", "PT20M", "PT1H", "PT2H", "PT5H", "P1D", "P1D", "P3D", "P8D")
                        .does(move -> move.town().passes(Duration.parse(move.value()))),
                // The night, and a few minutes after a shift has begun.
                StepKind.of("wait-until", 8)
                        .with("21:30", "21:30", "02:00", "07:05", "08:05", "08:05", "13:05")
                        .does(WorldSteps::waitsUntil),
                StepKind.of("wechat-fails", 1)
                        .with("ADDRESS_NOT_LISTED", "ADDRESS_NOT_LISTED", "QUOTA", "BUSY", "DOWN", "TEMPLATES_REFUSED")
                        .does(move -> fails(move, Set.of(Fault.valueOf(move.value())))),
                StepKind.of("wait-for-wechat", 8)
                        .does(move -> fails(move, Set.of()) && move.town().passes(Duration.ofMinutes(5))));
    }

    private static boolean waitsUntil(Move move) {
        LocalDateTime now = move.town().now();
        LocalDateTime today = now.with(LocalTime.parse(move.value()));
        return move.town().passes(Duration.between(now, today.isAfter(now) ? today : today.plusDays(1)));
    }

    private static boolean fails(Move move, Set<Fault> faults) {
        move.town().weChat().fails(faults);
        return true;
    }
}
