package org.bandeng.ticket.search;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.With;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffMember;
import org.bandeng.data.SqlParameters;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.TicketVisibility;

/**
 * The rows that statistics look at.
 *
 * @param until exclusive
 * @param scope the places that the reader may see
 * @param titles the present title of each script, by its name
 * @param only for some dimensions, the keys of which a row must have one
 */
@With
public record Selection(
        Instant from,
        Instant until,
        Scope scope,
        PlaceKeys places,
        Map<String, String> titles,
        Withheld withheld,
        Map<Dimension, List<String>> only) {

    private static final Set<Dimension> BY_PLACE =
            Set.of(Dimension.COMMUNITY, Dimension.ESTATE, Dimension.GRID, Dimension.BUILDING);

    /** The tickets that count, but under no category and at no place. */
    public record Withheld(Set<String> categories, Set<TicketNumber> numbers) {
        public static final Withheld NOTHING = new Withheld(Set.of(), Set.of());

        public boolean covers(String category, TicketNumber number) {
            return categories.contains(category) || numbers.contains(number);
        }
    }

    public PlaceDirectory directory() {
        return places.directory();
    }

    /** Returns whether it looks at the work of companies, whose figures {@link CompanyFigures} defines. */
    public boolean isOfCompanies() {
        return only.containsKey(Dimension.COMPANY);
    }

    /** Returns the SQL condition for a row of a {@link FigureSource}. */
    String condition() {
        String firm = new TicketVisibility(null, StaffMember.Role.VIEWER, scope).firmCondition("t");
        return only.keySet().stream()
                .sorted()
                .map(dimension -> " and %s = any(:only_%s)".formatted(dimension.key(), dimension.code()))
                .collect(Collectors.joining("", "(:everywhere or t.place_id = any(:seen)) and " + firm, ""));
    }

    SqlParameters parameters(Instant now) {
        SqlParameters values = new SqlParameters()
                .with("from", from)
                .with("until", until)
                .with("now", now)
                .with("everywhere", scope.isEverywhere())
                .with("seen", scope.ids())
                .with("scripts", titles.keySet())
                .with("titles", titles.values())
                .with("secret_categories", withheld.categories)
                .with("secret_numbers", withheld.numbers);
        only.forEach((dimension, keys) -> values.with("only_" + dimension.code(), keys));
        BY_PLACE.forEach(dimension -> values.with(dimension.code() + "_keys", places.asJson(dimension)));
        return values;
    }
}
