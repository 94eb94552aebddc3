package org.bandeng.conversation.inbound;

import java.time.Duration;
import java.util.stream.IntStream;
import org.bandeng.support.TestProgram;

/** Takes all of a program's places for turns while something happens. */
public final class Overload {

    private Overload() {}

    public static void during(TestProgram program, Runnable story) {
        TurnAdmission admission = program.bean(TurnAdmission.class);
        IntStream.range(0, TurnAdmission.MAX_TURNS)
                .forEach(turn -> admission
                        .enter(OverloadIT.greeting("oOther" + turn), Duration.ofSeconds(30), () -> false)
                        .block());
        try {
            story.run();
        } finally {
            IntStream.range(0, TurnAdmission.MAX_TURNS).forEach(turn -> admission.leave());
        }
    }
}
