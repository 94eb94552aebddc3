package org.bandeng.community;

import java.util.List;
import lombok.With;

/**
 * The export's format for people, with one area role per row, so a person may have several rows. The columns are name, role, scope, rank (1
 * is asked first) and duty (weekly hours; empty means always). The scope is a place's full name, or branch, grid and micro-grid
 * separated by {@code /}; empty means the whole community. The optional column code distinguishes people with the same name.
 */
public final class PeopleFile {

    private PeopleFile() {}

    /**
     * One area role in the file.
     *
     * @param code distinguishes people with the same name; defaults to the name
     * @param scope the full name of a place or grid; empty for the whole community
     * @param phone the same in all rows of a person; empty if it is unknown
     * @param employer the name of an organisation, likewise
     */
    public record Row(
            String code,
            String name,
            String role,
            String scope,
            int rank,
            String duty,
            @With String phone,
            @With String employer) {

        public Row(String code, String name, String role, String scope, int rank, String duty) {
            this(code, name, role, scope, rank, duty, "", "");
        }

        /** Returns the row's CSV cells. */
        public List<String> cells() {
            return List.of(
                    name, role, scope, String.valueOf(rank), duty, code.equals(name) ? "" : code, phone, employer);
        }
    }
}
