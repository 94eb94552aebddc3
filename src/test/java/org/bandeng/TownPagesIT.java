package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bandeng.community.PlaceId;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.directory.importer.DirectoryImportService.NamedFile;
import org.bandeng.support.Clerk;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pages that show a part of a large town, and lead to the rest. */
@Tag(Tags.SLOW)
class TownPagesIT extends CompanyStories {
    private static final String FOUND = "/inbox/residents?text=%E5%86%AF";

    @Test
    void theReachIsShownForOneEstateAtATime() throws Exception {
        addEstates();
        String estate = community
                .offered(shown(community, "/inbox/residents"), "estate", "金水湾")
                .select("data")
                .val();

        assertThat(shown(community, "/inbox/residents?estate=" + estate)
                        .select("#reach li a")
                        .eachText())
                .hasSize(6)
                .allMatch(name -> name.startsWith("金水湾"));
        assertThat(shown(company, "/inbox/residents?estate=" + estate)
                        .select("#reach")
                        .text())
                .contains("石油北苑1号楼")
                .doesNotContain("金水湾");
    }

    @Test
    void anEstateGetsItsFormsOnRequest() throws Exception {
        addEstates();
        Clerk administrator = new Clerk(program);
        administrator.logIn("admin", Staff.PASSWORD);
        Document list = shown(administrator, "/inbox/organisations");
        String link = list.expectFirst("#estates li:contains(家属院) a").attr("href");

        assertThat(list.select("#estates form")).isEmpty();
        assertThat(shown(administrator, link)
                        .select("#estates li:has(form) strong")
                        .eachText())
                .containsExactly("家属院");
    }

    @Test
    void theRegisterInMemoryFollowsEachChangeAndScope() throws Exception {
        PlaceId door =
                new PlaceId(Long.parseLong(shown(community, "/inbox/places?text=%E9%87%91%E6%B0%B4%E6%B9%BE&kinds=UNIT")
                        .select("data")
                        .val()));
        program.bean(FlatRepository.class)
                .add(List.of(new FlatAddress(door, "501")), false)
                .block();
        String flat = "/inbox/flats/" + program.value("select max(id) from flat");
        assertThat(shown(community, FOUND).select("#found")).isEmpty();

        community.fillIn(shown(community, flat), flat + "/save-occupant", "name=冯桂兰");
        assertThat(shown(community, FOUND).select("#found").text()).contains("冯桂兰");
        assertThat(shown(company, FOUND).select("#found")).isEmpty();

        community.fillIn(shown(community, flat), flat + "/save-occupant", "item=" + occupant(), "name=冯建军");
        assertThat(shown(community, FOUND).select("#found").text())
                .contains("冯建军")
                .doesNotContain("冯桂兰");

        community.submit(shown(community, flat), flat + "/delete-occupant", Map.of());
        assertThat(shown(community, FOUND).select("#found")).isEmpty();
    }

    private static Object occupant() {
        return program.value("select max(id) from flat_occupant");
    }

    private static void addEstates() {
        imports(new NamedFile(
                "more.csv",
                IntStream.range(0, 7)
                        .mapToObj(number -> estate("第" + number + "苑", ""))
                        .collect(Collectors.joining("", SeveralEstates.HEADER, ""))));
    }
}
