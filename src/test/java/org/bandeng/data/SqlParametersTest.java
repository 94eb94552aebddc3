package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.bandeng.community.PlaceId;
import org.bandeng.ticket.OnHold;
import org.junit.jupiter.api.Test;

class SqlParametersTest {

    private static final Held HELD = new Held(new PlaceId(7), "漏水", new OnHold(OnHold.Reason.PARTS, Instant.EPOCH));

    record Held(PlaceId placeId, String text, OnHold waiting) {}

    @Test
    void bindsOnlyTheNamedComponents() {
        assertThat(SqlParameters.of(HELD).usedBy("select :place_id::text, :waiting_what, '08:00'"))
                .isEqualTo(Map.of("place_id", 7L, "waiting_what", "parts"));
    }

    @Test
    void aLaterValueReplacesAComponent() {
        assertThat(SqlParameters.of(HELD).with("text", "停电").usedBy(":text")).containsEntry("text", "停电");
    }

    @Test
    void aMissingNestedRecordBindsNulls() {
        assertThat(SqlParameters.of(new Held(new PlaceId(7), "", null)).usedBy(":waiting_since"))
                .containsEntry("waiting_since", Sql.toColumn(null));
    }
}
