package org.bandeng.interpreter.policy;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.bandeng.community.Utility;
import org.bandeng.dialog.Candidate;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.reading.Interpretation;
import org.bandeng.interpreter.reading.OutageOffer;
import org.bandeng.interpreter.reading.Recognizer;
import org.bandeng.notification.ChatQuestion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

class OutageOfferTest {

    private static final Candidate UNIT =
            ForcedReadings.READER.words("3号楼2单元", "", null).analysis().place().one();

    @ParameterizedTest
    @EnumSource
    void theTicketHasTheOfferedUtilityAndPlace(Utility utility) {
        DialogCommand.Start start = take(OutageOffer.question(utility, UNIT, ForcedReadings.RELEASE.notices()));

        assertThat(start.script()).isEqualTo(utility.category());
        assertThat(start.request().analysis().place().places()).containsExactly(UNIT);
        assertThat(start.request().analysis().today()).isTrue();
    }

    @Test
    void anOfferThatAnEarlierReleaseStoredIsStillTaken() {
        DialogCommand.Start start = take(JsonMapper.shared().readValue("""
                {"command": "outage-register", "subject": 0, "type": "SINGLE_CHOICE", "context": "", "followUp": true,
                 "unclear": null, "options": [{"value": "幸福里3号楼2单元停水了，请派人来", "wordings": ["报修", "登记"]}]}""", ChatQuestion.class));

        assertThat(start.script()).isEqualTo(Utility.WATER.category());
        assertThat(start.request().analysis().place().places()).containsExactly(UNIT);
    }

    /** No interpreter takes part. */
    private static DialogCommand.Start take(ChatQuestion offer) {
        ForcedReadings turn = ForcedReadings.of("", "报修");
        Situation situation = turn.situation()
                .withQuestions(
                        List.of(new OpenQuestion.OfFeature(offer, OpenQuestion.Recency.ADJACENT, Duration.ZERO)));
        List<Interpretation> exact = Recognizer.read(situation, turn.message(), List.of()).stream()
                .filter(Interpretation::isExact)
                .toList();
        return (DialogCommand.Start) new CommandPolicy(situation, turn.message(), exact)
                .decideInOrder()
                .get(0)
                .decision()
                .commands()
                .get(0);
    }
}
