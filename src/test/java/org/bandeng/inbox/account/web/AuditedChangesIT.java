package org.bandeng.inbox.account.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Map;
import org.bandeng.TownStories;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(Tags.SLOW)
class AuditedChangesIT extends TownStories {

    @Test
    @Tag(Tags.MAIN_PATH)
    void aChangedHomeIsRecorded() throws Exception {
        String id = idOf(livingAt("2号楼1单元103"));

        sends("/inbox/residents/" + id, "/contact", "place=3号楼1单元", "room=202");

        awaitEntry("管理员 改了居民名片 " + id, "住址");
    }

    @Test
    void aChangedNumberIsRecordedWithoutTheNumber() throws Exception {
        String id = idOf(livingAt("2号楼1单元101"));

        sends("/inbox/residents/" + id, "/contact", "phone=13705550188");

        awaitEntry("管理员 改了居民名片 " + id, "电话");
        assertThat(program.rows("select 1 from audit_entry a where a::text like '%5550188%'"))
                .isEmpty();
    }

    @Test
    void aRejectedFormIsNoChange() throws Exception {
        String id = idOf(livingAt("2号楼1单元102"));

        tries("/inbox/residents/" + id, "/contact", "phone=不知道");

        awaitEntry("改了居民名片 " + id, "没有办成");
    }

    @Test
    void anAnnouncementIsRecordedWithItsPlaces() throws Exception {
        String page = "/inbox/announcements";
        String building =
                program.value("select min(id) from place where name = '11号楼'").toString();

        clerk.submit(page(page), page, Map.of("text", "明天清洗水箱", "days", "1", "places", building));

        awaitEntry("管理员 发通知", "11号楼");
    }

    private void awaitEntry(String... words) {
        await().untilAsserted(
                        () -> assertThat(page("/inbox/audit").select("tbody tr").eachText())
                                .anySatisfy(row -> assertThat(row).contains(words)));
    }
}
