package org.bandeng.conversation.answer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.bandeng.community.OpenId;
import org.bandeng.community.Owners;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.InboundMessageWriter;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.interpreter.ForcedReadings;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerChoiceTest {

    private static final OfficeSettings SANDBOX =
            new OfficeSettings(name -> name.equals(OfficeFacts.WITH_EXAMPLES) ? "true" : "");

    @ParameterizedTest
    @CsvSource({
        "门禁卡去哪补, 中午能办吗, 物业今天",
        "居住证明在哪开, 周六开门吗, 社区11月28日",
        "物业几点下班 周六呢, 我问的是社区, 社区11月28日",
        "物业费在哪交, 电话多少, 物业的电话",
        "物业电话多少, 晚上有人接吗, 夜里和节假日急修",
        "装修几点可以施工, 周末可以吗, 周末和法定节假日不能"
    })
    void aFollowUpIsAboutTheLastAnswer(String earlier, String words, String answer) {
        assertThat(choice(earlier, words, Map.of()).choose().orElseThrow().text())
                .startsWith(answer);
    }

    @ParameterizedTest
    @CsvSource({"报修电话多少", "请问维修的电话", "报修打哪个电话"})
    void theNumberForRepairsIsThePropertyOffices(String words) {
        assertThat(choice("", words, Map.of()).choose().orElseThrow().text()).startsWith("物业的电话");
        assertThat(choice("", words, Map.of(), new OfficeSettings(name -> "")).choose())
                .isEmpty();
    }

    @Test
    void noFactSettlesWhatTheDocumentsDispute() {
        AnswerChoice disputed = choice("", "物业费多少钱", Map.of("物业费多少钱", FoundAnswer.REJECTED));

        assertThat(disputed.choose()).isEmpty();
        assertThat(disputed.officesWord()).isEmpty();
    }

    @Test
    void aPackagedEntryWithoutAnAmountTellsNoPrice() {
        assertThat(choice("", "老人津贴多少钱", Map.of()).choose()).isEmpty();
    }

    private static AnswerChoice choice(String earlier, String words, Map<String, FoundAnswer> documents) {
        return choice(earlier, words, documents, SANDBOX);
    }

    private static AnswerChoice choice(
            String earlier, String words, Map<String, FoundAnswer> documents, OfficeSettings office) {
        MessageContext context = new MessageContext(
                new Resident(new ResidentId(1), new OpenId("aunt-li"), "", true, null, "", null, false, false, false),
                StoredConversation.EMPTY,
                new InboundMessage.Content.Text(words, ""),
                1,
                null,
                InboundMessageWriter.Subjects.NONE,
                ForcedReadings.RELEASE,
                ForcedReadings.READER,
                Owners.of(ForcedReadings.READER.directory()),
                new MessageContext.Understood(
                        words,
                        List.of(),
                        documents.entrySet().stream()
                                .collect(Collectors.toMap(Map.Entry::getKey, each -> List.of(each.getValue()))),
                        AskedEstates.NONE,
                        ""));
        return new AnswerChoice(new Enquiry(words, earlier, null), context, office, Instant.EPOCH);
    }
}
