package org.bandeng.interpreter.llm;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.function.Function;
import org.bandeng.directory.importer.FileDirectory;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.learned.LabelledTurn;
import org.bandeng.interpreter.learned.TurnSituation;
import org.bandeng.interpreter.policy.CommandPolicy;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.LearnedInterpreter;
import org.bandeng.publishing.DialogRelease;
import reactor.core.publisher.Mono;

/** A message in a situation, with the shipped scripts and without a server. */
record OfflineTurn(Situation situation, Message message) {

    private static final DialogRelease RELEASE = DialogRelease.read(Path.of("dialogs"));
    private static final MessageReader READER = new MessageReader(
            RELEASE.understanding(), FileDirectory.demo(), null, LocalDateTime.of(2026, 11, 24, 10, 0));

    static OfflineTurn of(TurnSituation around, String text) {
        MessageReader reader = around.reader(READER);
        Situation situation = around.toSituation(RELEASE.scripts(), RELEASE.notices(), reader);
        return new OfflineTurn(situation, Message.read(reader, text, "", RELEASE.scripts(), situation.dialog()));
    }

    /** Takes the situation as in a labelled turn, with single quotes. */
    static OfflineTurn of(String situation, String text) {
        return of(
                LabelledTurn.parse("{\"situation\": " + situation.replace('\'', '"') + "}")
                        .situation(),
                text);
    }

    static LlmInterpreter interpreter(String use, TurnExamples examples, Function<ChatRequest, String> answers) {
        ChatClient model = new ChatClient() {
            @Override
            public boolean isConfigured() {
                return true;
            }

            @Override
            public Duration timeLimit() {
                return Duration.ofSeconds(8);
            }

            @Override
            public Mono<String> complete(ChatRequest request) {
                return Mono.fromSupplier(() -> answers.apply(request));
            }
        };
        LlmProperties settings = FakeModel.settings("use=" + use);
        return new LlmInterpreter(model, () -> settings, () -> examples);
    }

    /** Returns the turn after the sender has gone on about a ticket. */
    OfflineTurn after(String ticket, String... story) {
        return new OfflineTurn(
                new Situation(
                        situation.scripts(),
                        situation.texts(),
                        situation.sender(),
                        situation.dialog(),
                        situation.questions(),
                        situation.tickets(),
                        situation.emergency(),
                        situation.asked(),
                        new Situation.Latest(ticket, null, false, Duration.ofMinutes(1), "", List.of(story))),
                message);
    }

    List<Interpretation> read(LlmInterpreter interpreter) {
        return interpreter
                .interpret(situation, message, Background.onlyName(""))
                .block();
    }

    List<Interpretation> learned() {
        return LearnedInterpreter.shipped().read(situation, message);
    }

    Decision decide(List<Interpretation> readings) {
        return new CommandPolicy(situation, message, readings).decide();
    }
}
