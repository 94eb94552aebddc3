package org.bandeng.topic.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.bandeng.support.SampleTown.at;

import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.account.web.SampleUsers;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.poll.Poll;
import org.bandeng.support.SampleTown;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.Topic;
import org.bandeng.ui.Form;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;

class TopicFormsTest {

    private static final StaffMember LI = SampleTown.steward(7, "李师傅");
    private final TopicForms forms = new TopicForms(null, Clock.fixed(at("11-23 12:00"), SampleTown.ZONE));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1. 同意 | 同意
            3、4号楼之间 | 3、4号楼之间
            1、不同意 | 不同意
            1）弃权 | 弃权
            1.5元 | 1.5元
            3号楼 | 3号楼
            """)
    void removesOnlyTheNumberingFromOptions(String typed, String option) {
        assertThat(poll("options=" + typed).options()).containsExactly(option);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | 11-30 21:00
            2026-11-25 | 11-25 21:00
            """)
    void aPollClosesOnItsLastEvening(String until, String closes) {
        assertThat(poll("options=同意&until=" + until).closesAt()).isEqualTo(at(closes));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            '' | 51
            50 | 51
            67 | 67
            """)
    void aMajorityIsAlwaysMoreThanHalf(String typed, int percent) {
        assertThat(poll("options=同意&majority=" + typed).majority()).isEqualTo(percent);
    }

    @Test
    void blankSectionsMeanNoPollOrMeeting() {
        assertThat(poll("options= ")).isNull();
        assertThat(forms.meeting(form("venue= "))).isNull();
    }

    @Test
    void aMeetingUnderWayCanStillBeEntered() {
        assertThat(forms.meeting(form("meetingAt=2026-11-23T10:00&venue=凉亭")))
                .isEqualTo(new Topic.Meeting(at("11-23 10:00"), "凉亭"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            venue=凉亭 | required meetingAt
            meetingAt=2026-11-24T19:00 | required venue
            meetingAt=2026-11-22T19:00&venue=凉亭 | past meetingAt
            """)
    void aFaultyMeetingNamesTheField(String fields, String problem) {
        assertThatThrownBy(() -> forms.meeting(form(fields))).hasMessage(problem);
    }

    @Test
    void readsActionItemsAfterABlankRow() {
        assertThat(forms.actionItems(form("actionItem0=&actionItem1=装灯&assignee1=7&due1=2026-11-23"), List.of(LI)))
                .containsExactly(new ActionItem.Draft("装灯", LI, LocalDate.of(2026, 11, 23)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            assignee2=7 | required due2
            assignee2=7&due2=2026-11-22 | past due2
            assignee2=8&due2=2026-11-30 | required assignee2
            """)
    void anActionItemNeedsAnAssigneeAndDeadline(String fields, String problem) {
        assertThatThrownBy(() -> forms.actionItems(form("actionItem2=装灯&" + fields), List.of(LI)))
                .hasMessage(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            title=停车&place=东门 | nobody-lives-there place
            title=车主13812345678乱停车 | personal title
            """)
    void aTopicNeedsResidentsAndAnImpersonalTitle(String fields, String problem) {
        assertThatThrownBy(() -> forms.draft(form(fields), new PlaceDirectory(List.of())))
                .hasMessage(problem);
    }

    private Poll poll(String fields) {
        return forms.poll(form("audience=HOMES&" + fields), Area.EVERYWHERE, "加装充电桩");
    }

    private static Form form(String query) {
        MultiValueMap<String, String> fields = new LinkedMultiValueMap<>();
        Stream.of(query.split("&")).map(field -> field.split("=", 2)).forEach(pair -> fields.add(pair[0], pair[1]));
        return new Form(
                fields, SampleUsers.withRole(Role.HANDLER), Scope.EVERYWHERE, name -> List.of(SampleTown.place(name)));
    }
}
