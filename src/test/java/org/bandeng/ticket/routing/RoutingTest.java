package org.bandeng.ticket.routing;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.Routing.LevelSettings;
import org.bandeng.ticket.routing.Routing.Limits;
import org.bandeng.ticket.routing.Routing.Route;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which rule applies to a ticket and which level it escalates to. */
class RoutingTest {

    private static final LevelSettings COMMUNITY =
            new LevelSettings("", "居委会", new Limits(Duration.ofHours(2), Duration.ofHours(8)));

    /** Has no building and no compound level. */
    private static final Routing ROUTING = new Routing(
            Map.of(Level.COMMUNITY, COMMUNITY, Level.STREET, new LevelSettings("", "街道办", COMMUNITY.limits())),
            Routing.DEFAULT.urgent(),
            Routing.DEFAULT.today(),
            75,
            List.of(
                    new Route(Set.of(), Set.of(), true, false, Level.COMMUNITY, "夜间值班", null),
                    new Route(Set.of("elevator"), Set.of("幸福里3号楼"), null, null, Level.COMPOUND, "电梯维保", null),
                    new Route(Set.of("noise", "pets"), Set.of(), false, true, Level.BUILDING, "红管家", null),
                    new Route(Set.of(), Set.of("幸福里"), null, null, Level.COMPOUND, "物业", null)),
            Routing.DEFAULT.after(),
            List.of(),
            Set.of(),
            Duration.ofDays(10),
            List.of(),
            Map.of(),
            Routing.DEFAULT.jobLimit());

    @ParameterizedTest
    @CsvSource({"'for: [facilities], ', ''", "'', ''", "'for: [facilities, home-repair], ', 不收钱"})
    void onlyAnAnswerThatNamesItIsGivenForAFlat(String categories, String answer) {
        String text = "answers: [{ %scost: 不收钱 }]".formatted(categories);
        Routing routing =
                RoutingFile.read("routing.yaml", text, List.of("facilities", "home-repair"), new ArrayList<>());

        assertThat(routing.answer("facilities", Routing.Answers::cost)).isEqualTo("不收钱");
        assertThat(routing.answer("home-repair", Routing.Answers::cost)).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            elevator, 幸福里3号楼2单元/幸福里3号楼/幸福里, true,  false, 夜间值班
            elevator, 幸福里3号楼2单元/幸福里3号楼/幸福里, true,  true,  电梯维保
            elevator, 幸福里3号楼/幸福里,                  false, false, 电梯维保
            elevator, 幸福里A座/幸福里,                    false, true,  物业
            pets,     幸福里,                              false, true,  红管家
            pets,     幸福里,                              false, false, 物业
            pets,     幸福里,                              true,  true,  物业
            noise,    ,                                    false, true,  红管家
            elevator, ,                                    false, true,
            lighting, 幸福里二期,                          false, true,
            """)
    void theFirstRuleWhoseConditionsAllHoldWins(
            String category, @Nullable String places, boolean urgent, boolean open, @Nullable String role) {
        List<String> around = places == null ? List.of() : List.of(places.split("/", -1));

        assertThat(ROUTING.route(category, around, urgent, open).map(Route::role))
                .isEqualTo(Optional.ofNullable(role));
    }

    @ParameterizedTest
    @CsvSource({"BUILDING, COMMUNITY", "COMMUNITY, STREET", "STREET,"})
    void escalationSkipsLevelsThatAreNotConfigured(Level level, @Nullable Level above) {
        assertThat(ROUTING.above(level)).isEqualTo(Optional.ofNullable(above));
    }

    @Test
    void aTicketAtARemovedLevelGetsTheSettingsOfTheCommunity() {
        assertThat(ROUTING.settingsOf(Level.BUILDING)).isEqualTo(COMMUNITY);
    }

    @Test
    void withoutAFileEveryTicketGoesToTheCompoundAndEndsAtTheCommunity() {
        assertThat(Routing.DEFAULT.route("anything", List.of(), true, false).map(Route::level))
                .contains(Level.COMPOUND);
        assertThat(Routing.DEFAULT.above(Level.COMPOUND)).contains(Level.COMMUNITY);
        assertThat(Routing.DEFAULT.above(Level.COMMUNITY)).isEmpty();
    }
}
