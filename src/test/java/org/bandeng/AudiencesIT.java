package org.bandeng;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ScopeRepository;
import org.bandeng.directory.editor.PlaceEditor;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.Ticket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Topics, announcements and outages for several estates, each of which has a building 3. */
@Tag(Tags.SLOW)
class AudiencesIT extends CompanyStories {

    private static final String TOPICS = "/inbox/topics";
    private static final String OUTAGES = "/inbox/outages";
    private static final String ANNOUNCEMENTS = "/inbox/announcements";
    private static final List<String> COMMUNITY = List.of("石油北苑", "家属院");

    private TestResident north;
    private TestResident yard;
    private TestResident outsider;

    @BeforeEach
    void residentsMoveIn() {
        program.bean(ScopeRepository.class)
                .restrictTo(id("冯书记"), List.of("石油社区"))
                .block();
        north = livingAt("石油北苑3号楼1单元101");
        yard = livingAt("家属院3号楼1单元101");
        outsider = livingAt("金水湾3号楼1单元101");
    }

    @Test
    void bothEstatesVoteAndNoOther() throws Exception {
        String topic = send(community, TOPICS, COMMUNITY, "title=加装充电桩", "options=装\n不装");
        String vote = "投票 %s 1".formatted(found(topic, "([0-9]+)$"));

        hears(north, "加装充电桩");
        hears(yard, "加装充电桩");
        assertThat(pushedTo(outsider)).doesNotContain("充电桩");
        assertThat(yard.says("议题")).contains("加装充电桩");
        assertThat(outsider.says("议题")).doesNotContain("加装充电桩");
        Stream.of(north, yard, outsider).forEach(resident -> resident.says(vote));
        assertThat(program.rows("select origin from poll_ballot"))
                .extracting(row -> row.get("origin"))
                .containsExactlyInAnyOrder("石油北苑3号楼", "家属院3号楼");
        assertThat(publicText(topic)).contains("石油社区");
    }

    @Test
    void aSampleIsDrawnFromAllItsEstates() throws Exception {
        send(community, TOPICS, COMMUNITY, "title=满意吗", "options=满意\n不满意", "audience=SAMPLE", "electorate=9");

        assertThat(program.rows("select resident_id::text as id from poll_sample"))
                .extracting(row -> row.get("id"))
                .containsExactlyInAnyOrder(idOf(north), idOf(yard));
    }

    @Test
    void aPollFollowsAMergedBuilding() throws Exception {
        String topic = send(community, TOPICS, List.of("石油北苑3号楼", "家属院3号楼"), "title=加装电梯", "options=装\n不装");
        program.bean(PlaceEditor.class)
                .merge(new PlaceId(placeId("家属院3号楼")), new PlaceId(placeId("家属院4号楼")))
                .block();

        yard.says("投票 %s 1".formatted(found(topic, "([0-9]+)$")));

        assertThat(program.value("select origin from poll_ballot")).isEqualTo("家属院4号楼");
        assertThat(yard.says("议题")).contains("加装电梯");
    }

    @Test
    void staffChangeOnlyATopicWhollyInTheirArea() throws Exception {
        String shared = send(clerk, TOPICS, List.of("金水湾", "家属院"), "title=合修围墙");
        String foreign = send(clerk, TOPICS, List.of("金水湾"), "title=喷泉");
        String edit = "form[action='%s']".formatted(shared);

        assertThat(shown(community, shared).text()).contains("金水湾、家属院");
        assertThat(shown(community, shared).select(edit)).isEmpty();
        assertThat(community.get(foreign).statusCode()).isEqualTo(404);
        assertThat(company.get(shared).statusCode()).isEqualTo(404);
        sends(shared, "", "title=一起修围墙");
        assertThat(page(shared).select(edit + " .picker-chips label").eachText())
                .containsExactly("金水湾", "家属院");
    }

    @Test
    void aCommunitySeesTheActionItemsOfItsTopic() throws Exception {
        String topic = send(community, TOPICS, COMMUNITY, "title=装路灯").replaceFirst("[?#].*", "");
        community.fillIn(
                shown(community, topic),
                topic + "/decision",
                "actionItem0=装六盏太阳能灯",
                "assignee0=" + staffId("朱电工"),
                "due0=" + today().plusDays(20));

        Ticket item = ticket(TestResident.numberIn(hears(electricianZhu, "装六盏太阳能灯")));
        assertThat(item.placeText()).isEqualTo("石油社区");
        assertThat(item.place()).isNotNull();
        assertThat(shown(community, path(item)).text()).contains("装六盏太阳能灯");
    }

    @Test
    void nobodyAddressesPlacesBeyondTheirArea() throws Exception {
        List<String> beyond = List.of("家属院", "金水湾3号楼");

        assertThat(send(community, TOPICS, beyond, "title=喷泉")).contains("problem=outage-places");
        assertThat(send(community, ANNOUNCEMENTS, beyond, "text=体检")).contains("problem=outage-places");
        assertThat(send(community, OUTAGES, beyond, "utility=water", "end=18:00"))
                .contains("problem=outage-places");
    }

    @Test
    void aTopicWithoutAPlaceDoesNotReachTheTown() throws Exception {
        assertThat(send(clerk, TOPICS, List.of(), "title=喷泉")).contains("problem=outage-places");
    }

    @Test
    void anAnnouncementReachesItsCommunityOnly() throws Exception {
        send(community, ANNOUNCEMENTS, COMMUNITY, "text=周六免费体检");

        hears(north, "免费体检");
        hears(yard, "免费体检");
        assertThat(outsider.says("通知")).doesNotContain("体检");
        assertThat(pushedTo(outsider)).doesNotContain("体检");
        assertThat(shown(community, ANNOUNCEMENTS).select(".announcement h2").text())
                .endsWith("石油社区");
    }

    @Test
    void nobodyIsToldOfAnotherEstatesOutage() throws Exception {
        send(community, OUTAGES, COMMUNITY, "utility=water", "end=18:00");

        assertThat(hears(yard, "停水")).contains("石油社区");
        assertThat(north.says("什么时候来水")).contains("18:00");
        assertThat(pushedTo(outsider)).doesNotContain("停水");
        for (String question : List.of("什么时候来水", "3号楼停水了吗", "3号楼和4号楼停水了吗", "99号楼什么时候来水", "有停水通知吗", "通知", "家里没水了")) {
            assertThat(livingAt("金水湾3号楼1单元101").says(question)).as(question).doesNotContain("18:00");
        }
        for (String question : List.of("金水湾什么时候来水", "金水湾3号楼和4号楼停水了吗", "金水湾99号楼停水了吗", "金水湾有停水通知吗")) {
            TestResident stranger = TestResident.of(program);
            assertThat(stranger.says(question)).as(question).doesNotContain("18:00");
            assertThat(stranger.says("通知")).as("after " + question).doesNotContain("18:00");
        }
    }

    private static String send(Clerk browser, String page, List<String> places, String... typed) throws Exception {
        String[] fields = Stream.concat(Stream.of(typed), places.stream().map(name -> "places=" + placeId(name)))
                .toArray(String[]::new);
        return browser.fillIn(shown(browser, page), page, fields);
    }
}
