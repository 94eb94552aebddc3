package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.DialogAction;
import org.bandeng.interpreter.english.Translation;
import org.bandeng.publishing.DialogRelease;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EnglishReportsTest {

    private final ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @Test
    void aSecondDangerAddsItsLine() {
        talk.say("There is a fire in building 3, unit 2");

        assertThat(talk.say("my father is not breathing").reply()).contains("Call 119", "Call 120", "chest");
    }

    @ParameterizedTest
    @CsvSource({
        "The lift is broken, my daughter is still in it, she is crying",
        "We are stuck in the elevator, building 3 unit 2, now there is smoke coming in"
    })
    void peopleInALiftKeepTheirWarning(String first, String second, String third) {
        talk.say(first);
        talk.say(second);

        assertThat(talk.say(third).reply()).contains("Do not force the doors");
    }

    @Test
    void wordsAboutAChildBringTheNumbersAgain() {
        talk.say("I locked myself out");

        assertThat(talk.say("my baby is alone inside").reply()).contains("119 (fire)");
    }

    @Test
    void aDangerWithoutAListedWordIsAskedAbout() {
        assertThat(talk.say("A worker touched the charger cable and is frozen stiff")
                        .reply())
                .contains("120 (ambulance)");
        assertThat(talk.say("yes").reply()).startsWith("Call");
        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::urgent).contains(true);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            the light in building 3 is broken | lighting | 幸福里3号楼
            No hot water in building 3, unit 2, room 501 | water-power-gas-heating | 幸福里3号楼2单元501
            toilet clogged 5-1-302 | road-drainage | 幸福里5号楼1单元302
            The lift in Block Six, entrance 2 shakes | elevator | 幸福里6号楼2单元
            in 2 building 3 unit the elevator is slow | elevator | 幸福里2号楼3单元
            The charger in the underground parking is dead | ev-charging | 幸福里地下车库
            I live in building 2, unit 1 and a van is parked at the east gate | parking | 幸福里东门
            Rubbish next to the lift, bldg 4, third floor | sanitation | 幸福里4号楼3层
            The lamp at 幸福里7号楼1单元 is flickering all the time | lighting | 幸福里7号楼1单元
            I live in 3-2-501 and my neighbour plays loud music | noise | 幸福里3号楼2单元
            The bulb is dead. No. 12, Unit 3 | lighting | 幸福里12号楼3单元
            The lamp in building 99 is out | lighting | 幸福里
            """)
    void findsCategoryAndPlace(String words, String category, String place) {
        talk.say(words);

        assertThat(talk.opened())
                .extracting(
                        DialogAction.OpenTicket::category,
                        DialogAction.OpenTicket::placeText,
                        DialogAction.OpenTicket::summary)
                .containsExactly(tuple(category, place, words));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            It is next to the lift                        | AddToTicket
            It has been broken for a week                 | AddToTicket
            sorry, building 5                             | LocateTicket
            The lamp in building 5 is broken              | OpenTicket
            The light at the east gate should be replaced | OpenTicket
            My tap is leaking                             | OpenTicket
            Any news on the light?                        | AddToTicket
            1013                                          | ""
            please cancel it                              | Withdraw
            cancel ticket 1013                            | Withdraw
            please come today                             | Prioritize
            my number is 138 0000 1234                    | SaveContact AddToTicket
            """)
    void laterWordsStayUnlessTheyReportMore(String words, String actions) {
        talk.say("The light in building 3, unit 2 is broken");
        talk.say(words);

        assertThat(talk.done.stream()
                        .filter(action -> !(action instanceof DialogAction.FindTicket
                                || action instanceof DialogAction.FindSimilar
                                || action instanceof DialogAction.KeepWords))
                        .map(action -> action.getClass().getSimpleName())
                        .collect(Collectors.joining(" ")))
                .isEqualTo(actions);
    }

    @Test
    void theWritersHomeDoesNotMoveTheirTicket() {
        talk.say("The light in building 3, unit 2 is broken");
        talk.say("I live in building 5");

        assertThat(talk.done).noneMatch(DialogAction.LocateTicket.class::isInstance);
    }

    @Test
    void aComplaintAboutANeighbourIsNotPutAtTheWritersDoor() {
        talk.say("my upstairs neighbour plays loud music");
        talk.say("im in 4-3-501");

        assertThat(talk.opened()).extracting(DialogAction.OpenTicket::placeText).containsExactly("幸福里4号楼3单元");
    }

    @Test
    void twoFaultsInASentenceAreTwoTickets() {
        talk.say("The lift in building 6 unit 1 is broken and there is rubbish at the west gate");

        assertThat(talk.opened())
                .extracting(DialogAction.OpenTicket::category, DialogAction.OpenTicket::placeText)
                .containsExactly(tuple("elevator", "幸福里6号楼1单元"), tuple("sanitation", "幸福里西门"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "what can you do?"})
    void helpIsEnglishAndOpensNothing(String words) {
        assertThat(talk.say(words).reply()).contains("status", "119").doesNotContainPattern("\\p{IsHan}");
        assertThat(talk.opened()).isEmpty();
    }

    @Test
    void everyLineOfAReportsScriptHasATranslation() throws IOException {
        Pattern said = Pattern.compile("(?m)^\\s*(?:- )?(?:say|text): \"?([^|{\\s\"].*?)\"?$");
        try (Stream<Path> files = Files.list(Path.of("dialogs/reports"))) {
            List<String> lines = files.map(file ->
                            RELEASE.texts().getOrDefault(file.getFileName().toString(), ""))
                    .flatMap(script -> said.matcher(script).results())
                    .map(found -> found.group(1))
                    .toList();

            assertThat(lines)
                    .hasSizeGreaterThan(30)
                    .allMatch(line -> Translation.of(RELEASE.notices())
                            .of(line, place -> place)
                            .isPresent());
        }
    }

    @Test
    void anEditedLineStaysChineseAndTheReplySaysSo() {
        ForcedConversation edited =
                with("lighting.yaml", RELEASE.texts().get("lighting.yaml").replace("是几号楼几单元，还是小区哪个位置？", "哪盏灯？"));

        assertThat(edited.say("The light is broken").reply()).contains("哪盏灯？", "only in Chinese");
    }

    @Test
    void anOfficesScriptOfTheLastReleaseStillWordsTheSteps() {
        ForcedConversation edited = with("english.yaml", """
                dialog: english
                title: 英文
                purpose: 自己的说法。
                owner: 社区服务中心
                on: english
                steps:
                  - say: "Ours: {english.step} {ticket.number}"
                """);

        assertThat(edited.say("The light in building 3, unit 2 is broken").reply())
                .isEqualTo("Ours: report 1013");
        assertThat(edited.opened()).hasSize(1);
        assertThat(edited.say("It has been broken for a week").reply()).isEqualTo("Ours: note 1013");
    }

    @Test
    void anOfficesOwnGreetingsAndPhrasesForAPlaceStillCount() {
        String file = "notices-english.yaml";
        String name = RELEASE.texts().keySet().stream()
                .filter(each -> each.endsWith(file))
                .findFirst()
                .orElseThrow();
        ForcedConversation edited = with(
                name,
                RELEASE.texts()
                        .get(name)
                        .replace(
                                "english-greeting-words: ",
                                "english-time-words: fortnight\nenglish-greeting-words: top of the morning/")
                        .replace("english-same-place-words: ", "english-same-place-words: ditto/"));

        assertThat(edited.say("Top of the morning").reply()).startsWith("Hello, I am here");
        edited.say("The light in building 3, unit 2 is broken");
        assertThat(edited.say("Another problem: there is rubbish in another building")
                        .reply())
                .contains("Where");
        edited.say("ditto");

        assertThat(edited.opened())
                .extracting(DialogAction.OpenTicket::placeText)
                .containsExactly("幸福里3号楼2单元");
    }

    @Test
    void aQuestionBesideThePlaceReachesAPerson() {
        talk.say("The tap leaks");
        talk.say("building 5 unit 1 room 302. Can I get a parking permit?");

        assertThat(talk.opened()).hasSize(1);
        assertThat(talk.done).hasAtLeastOneElementOfType(DialogAction.HandOver.class);
    }

    private static ForcedConversation with(String file, String text) {
        Map<String, String> texts = new HashMap<>(RELEASE.texts());
        texts.put(file, text);
        return new ForcedConversation(DialogRelease.of("dialogs", texts), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ok",
                "OK thanks",
                "thank you very much",
                "LED light",
                "out of service",
                "update",
                "thank you for your work",
                "电梯显示 out of service please wait",
                "FIRE",
                "Tesla Model Y",
                "wo jia mei you shui",
                "[Smile]"
            })
    void aChineseWriterStaysChinese(String words) {
        talk.say("3号楼2单元楼道灯坏了");

        assertThat(talk.say(words).reply()).containsPattern("^\\p{IsHan}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"着火了", "please come here very quickly 着火了", "zhaohuo le"})
    void chineseDangerCountsForEnglishWriters(String words) {
        talk.say("The light in building 3, unit 2 is broken");

        assertThat(talk.say(words).reply()).contains("打 119");
    }
}
