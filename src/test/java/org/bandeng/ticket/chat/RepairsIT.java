package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.support.Clerk;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class RepairsIT extends TownStories {

    private final TestResident resident = TestResident.of(program);

    @Test
    void aTapOnAnOldReceiptChangesItsTicket() {
        TicketNumber first = resident.reports("1号楼1单元楼道灯坏了");
        TicketNumber second = resident.reports("东门的垃圾桶满了");

        assertThat(resident.taps(first.toString(), "改地点")).contains("编号 " + first, "改成哪里");
        assertThat(resident.says("5号楼2单元")).contains("5号楼2单元");

        assertThat(ticket(first).placeText()).isEqualTo("幸福里5号楼2单元");
        assertThat(ticket(second).placeText()).isEqualTo("幸福里东门");
    }

    @Test
    void withTwoTicketsTheBotAsksWhich() {
        TicketNumber lamp = resident.reports("2号楼1单元楼道灯坏了");
        TicketNumber bin = resident.reports("西门的垃圾桶满了");

        assertThat(resident.says("改地点 南门")).contains("哪一件", lamp.toString(), bin.toString());
        resident.says(bin.toString());
        resident.says("今天就要 " + lamp);

        assertThat(ticket(bin).placeText()).isEqualTo("幸福里南门");
        assertThat(ticket(bin).isForToday()).isFalse();
        assertThat(ticket(lamp).isForToday()).isTrue();
    }

    @Test
    void theyWorkWhileStaffHaveTheConversation() {
        TicketNumber number = resident.reports("4号楼1单元楼道灯坏了");
        resident.says("人工");

        assertThat(resident.says("不是这类事")).contains("实际是什么事");
        resident.says("楼上半夜装修太吵");
        resident.says("改地点");
        resident.says("4号楼2单元");
        resident.says("今天就要");

        assertThat(ticket(number).category()).isEqualTo("noise");
        assertThat(ticket(number).placeText()).isEqualTo("幸福里4号楼2单元");
        assertThat(ticket(number).isForToday()).isTrue();
    }

    @Test
    void anAcceptedTicketKeepsItsCategoryAndSaysSo() {
        TicketNumber number = resident.reports("6号楼1单元楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");

        assertThat(resident.says("不是这类事 门禁坏了")).doesNotContain("改好了");

        assertThat(ticket(number).category()).isEqualTo("lighting");
        assertThat(ticket(number).summary()).contains("门禁坏了");
    }

    @Test
    void aDangerIsNoAnswer() {
        resident.reports("7号楼1单元楼道灯坏了");
        resident.says("改地点");

        assertThat(resident.says("7号楼2单元着火了")).contains("119").doesNotContain("今天就要");
    }

    @Test
    void theTicketsPageOffersTheSame() throws Exception {
        TicketNumber number = resident.reports("8号楼1单元楼道灯坏了");
        String path = "/r/t/" + program.bean(SignedLinkService.class).token(ticket(number));
        Clerk phone = new Clerk(program);

        assertThat(repair(phone, path, "/place", "words=月亮上")).contains("地点先没改");
        assertThat(repair(phone, path, "/place", "words=9号楼2单元")).contains("地点改好了：幸福里9号楼2单元");
        assertThat(repair(phone, path, "/category", "words=灯一闪一闪的")).contains("类别先没改");
        assertThat(repair(phone, path, "/category", "words=电梯按钮失灵")).contains("改好了");
        assertThat(repair(phone, path, "/today")).contains("改成当天要办的事了").doesNotContain("改成当天办");

        assertThat(ticket(number).category()).isEqualTo("elevator");
        assertThat(ticket(number).isForToday()).isTrue();
        assertThat(hears(fitterZhao, "9号楼2单元")).contains(number.toString());
    }

    private static String repair(Clerk phone, String path, String action, String... typed) throws Exception {
        return shown(phone, phone.fillIn(shown(phone, path), path + action, typed))
                .select(".said, button")
                .text();
    }
}
