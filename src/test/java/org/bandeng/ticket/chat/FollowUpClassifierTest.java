package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.importer.FileDirectory;
import org.bandeng.conversation.InputInterpreter;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.Input;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.io.ClassPathResource;

/** Tests the message after a report: it is a new report or a remark, unless it is an emergency. */
class FollowUpClassifierTest {

    private static final DialogRelease RELEASE =
            DialogRelease.read(Path.of("dialogs").toAbsolutePath());
    private static final PlaceDirectory DIRECTORY = FileDirectory.demo();
    private static final InputInterpreter INTERPRETER =
            new InputInterpreter(RELEASE, DIRECTORY, null, LocalDateTime.of(2026, 11, 24, 10, 0));

    private static Input.Words interpreted(String words) {
        return INTERPRETER.interpret(words, "", ConversationState.EMPTY);
    }

    private static RecentTicket lamp() {
        String words = "3号楼2单元楼道灯坏了";
        return new RecentTicket(
                new TicketNumber(1010),
                RELEASE.scripts().named("lighting").orElseThrow().title(),
                List.of("灯"),
                words,
                "幸福里3号楼2单元",
                RELEASE.placeIn(words, DIRECTORY).places().get(0).id(),
                true,
                TicketStatus.DISPATCHED,
                Instant.EPOCH,
                Instant.parse("2026-11-24T02:00:00Z"),
                null);
    }

    static Stream<Arguments> cases() throws IOException {
        return new ClassPathResource("replies/following.tsv")
                .getContentAsString(StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t"))
                .flatMap(row -> Stream.of(row[1].split("\\|")).map(words -> Arguments.of(words, row[0])));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void classifiesAMessageAsEmergencyNewReportOrRemark(String words, String expected) {
        Input.Words input = interpreted(words);
        FollowUpClassifier following = new FollowUpClassifier(
                RELEASE, input, INTERPRETER.intent(words, false), lamp(), Set.of(lamp().title()));

        String found = !input.analysis().alarm().isEmpty() ? "danger" : following.isNewReport() ? "new" : "remark";

        assertThat(found).isEqualTo(expected);
    }
}
