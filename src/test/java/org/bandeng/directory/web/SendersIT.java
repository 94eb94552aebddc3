package org.bandeng.directory.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A notice to residents names its author's employer. */
@Tag(Tags.SLOW)
class SendersIT extends OrganisationStories {

    private static final String ANNOUNCEMENTS = "/inbox/announcements";

    @Test
    void anAnnouncementNamesItsAuthorsEmployer() throws Exception {
        TestResident auntLi = livingAt("3号楼2单元501");
        sends(ANNOUNCEMENTS, "", "text=周六灭蚊", home(auntLi));
        assertThat(hears(auntLi, "周六灭蚊")).startsWith("社区通知（");

        theManagerLogsIn();
        sends(ANNOUNCEMENTS, "", "text=请交物业费", home(auntLi));

        assertThat(hears(auntLi, "请交物业费")).startsWith(DEMO + "通知（");
        assertThat(auntLi.says("通知")).contains("】" + DEMO + "：请交物业费", "】周六灭蚊");
    }

    @Test
    void anOutageNamesItsAuthorsEmployer() throws Exception {
        TestResident auntLi = livingAt("3号楼2单元501");
        theManagerLogsIn();

        String outage = sends("/inbox/outages", "", "utility=water", home(auntLi), "end=17:00");

        assertThat(hears(auntLi, "停水通知")).contains("发布单位：" + DEMO);
        assertThat(auntLi.says("我家停水了")).contains(DEMO + "有通知").doesNotContain("社区有通知");
        assertThat(shown(new Clerk(program), outage.replace("/inbox", "/r")).text())
                .contains(DEMO);
    }

    @Test
    void aCompanyThatRunsTheInstallationNamesItself() throws Exception {
        TestResident auntLi = livingAt("3号楼2单元501");
        program.bean(StoredSettings.class)
                .save(Map.of(OfficeFacts.SPEAKER, "property", OfficeSettings.OFFICE, "长庆物业"))
                .block();

        sends(ANNOUNCEMENTS, "", "text=请交物业费", home(auntLi));

        assertThat(hears(auntLi, "请交物业费")).startsWith("长庆物业通知（");
        assertThat(page("/inbox").select("#without-employer")).isEmpty();
    }

    private void theManagerLogsIn() throws Exception {
        sends(
                "/inbox/staff",
                "",
                "username=han",
                "name=韩经理",
                "password=" + Staff.PASSWORD,
                "role=dispatcher",
                "employer=" + organisation(DEMO));
        clerk.logIn("han", Staff.PASSWORD);
    }

    private static String home(TestResident resident) {
        return "places=" + program.value("select home_id from resident where id = " + idOf(resident));
    }
}
