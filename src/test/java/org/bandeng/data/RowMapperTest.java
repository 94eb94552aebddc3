package org.bandeng.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.r2dbc.spi.Readable;
import java.time.Instant;
import java.util.List;
import org.bandeng.community.PlaceId;
import org.bandeng.ticket.OnHold;
import org.bandeng.ticket.TicketStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RowMapperTest {

    record Report(PlaceId place, int timesUrged) {}

    record Held(long id, OnHold waiting) {}

    @Test
    void findsSnakeCaseAndIdColumns() {
        assertThat(map(Report.class, "times_urged place_id", 2, 7L)).isEqualTo(new Report(new PlaceId(7), 2));
    }

    @Test
    void aNullIdIsNotWrapped() {
        assertThat(map(Report.class, "place_id times_urged", null, 2)).isEqualTo(new Report(null, 2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"in_progress", "in-progress"})
    void readsEnumsWithEitherSeparator(String stored) {
        assertThat(map(TicketStatus.class, "status", stored)).isEqualTo(TicketStatus.IN_PROGRESS);
    }

    @Test
    void readsAnArrayAsAList() {
        assertThat(map(List.class, "aliases id", new String[] {"东门", "大门"}, 1)).isEqualTo(List.of("东门", "大门"));
    }

    @Test
    void aNestedRecordPrefersItsPrefixedColumns() {
        assertThat(map(Held.class, "id what since waiting_since", 1L, "parts", Instant.MIN, Instant.EPOCH))
                .isEqualTo(new Held(1, new OnHold(OnHold.Reason.PARTS, Instant.EPOCH)));
    }

    @Test
    void aNestedRecordNeedsItsFirstComponent() {
        assertThat(map(Held.class, "id what since", 1L, null, Instant.EPOCH)).isEqualTo(new Held(1, null));
    }

    @Test
    void namesTheColumnThatTheQueryLacks() {
        assertThatThrownBy(() -> RowMapper.of(Report.class, List.of("place_id")))
                .hasMessageContainingAll("Report", "times_urged", "[place_id]");
    }

    private static Object map(Class<?> type, String header, Object... values) {
        List<String> columns = List.of(header.split(" "));
        return RowMapper.of(type, columns).map(new Readable() {
            @Override
            public <T> T get(int index, Class<T> wanted) {
                return wanted.cast(values[index]);
            }

            @Override
            public <T> T get(String name, Class<T> wanted) {
                return get(columns.indexOf(name), wanted);
            }
        });
    }
}
