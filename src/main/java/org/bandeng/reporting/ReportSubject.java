package org.bandeng.reporting;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.community.Organisation;
import org.bandeng.community.Organisations;
import org.bandeng.community.Scope;
import org.bandeng.community.StaffId;
import org.bandeng.ticket.search.Dimension;
import org.bandeng.ticket.search.PlaceKeys;

/**
 * Whose work a report tells of, and who signs it. The title follows what is counted, so that it cannot claim another's work. Pure.
 *
 * @param asked the filter that the author has chosen
 * @param office the name of the office that runs the installation
 */
record ReportSubject(Jurisdiction reader, FigureQuery asked, StaffId author, String office) {

    /** Returns what to count. A company's report is about the work that it held, as its row in the town's report is. */
    FigureQuery query() {
        return company()
                .map(company -> asked.narrowed(Dimension.COMPANY, PlaceKeys.of(company)))
                .orElse(asked);
    }

    String name() {
        return company()
                .map(Organisation::name)
                .or(() -> Stream.of(Dimension.COMPANY, Dimension.ESTATE, Dimension.COMMUNITY)
                        .flatMap(dimension -> onlyKey(dimension).map(key -> reader.nameOf(dimension, key)).stream())
                        .filter(name -> !name.isEmpty())
                        .findFirst())
                .or(() -> readersCommunity().map(key -> reader.nameOf(Dimension.COMMUNITY, key)))
                .orElse(office);
    }

    String signature() {
        return firm().or(() -> organisations()
                        .employerOf(author)
                        .filter(employer -> employer.kind() == Organisation.Kind.COMMUNITY && isTown()))
                .map(Organisation::name)
                .orElse(office);
    }

    /** Returns the names of all that the author has chosen. */
    List<String> chosen(ReportWording words) {
        return Jurisdiction.DIMENSIONS.stream()
                .flatMap(dimension -> asked.only().getOrDefault(dimension, List.of()).stream()
                        .map(key -> key.equals(Dimension.NONE)
                                ? words.shared("figures.none." + dimension.code())
                                : reader.nameOf(dimension, key)))
                .toList();
    }

    /** Returns whether the author sees only a part of what the title names. */
    boolean isPartial() {
        FigureQuery named = query();
        if (firm().isPresent()) {
            return !named.isOfCompanies() || !reader.seesAllOf(named);
        }
        if (!named.isOfOnePart()) {
            named = readersCommunity()
                    .map(key -> asked.narrowed(Dimension.COMMUNITY, key))
                    .orElse(asked);
        }
        return named.isOfOnePart() ? !reader.seesAllOf(named) : !reader.scope().isUnrestricted();
    }

    private Optional<String> onlyKey(Dimension dimension) {
        return Optional.ofNullable(asked.only().get(dimension))
                .filter(keys -> keys.size() == 1)
                .map(List::getFirst);
    }

    /** Returns the key of the one community of a town in which all of the author's area lies. */
    private Optional<String> readersCommunity() {
        List<String> own = reader.keysOf(Dimension.COMMUNITY);
        return isTown() && own.size() == 1 ? Optional.of(own.getFirst()) : Optional.empty();
    }

    private boolean isTown() {
        return organisations().own().map(Organisation::kind).equals(Optional.of(Organisation.Kind.TOWN));
    }

    /** A contractor holds no ticket, so no report is about its work. */
    private Optional<Organisation> company() {
        return firm().filter(firm -> firm.kind() == Organisation.Kind.COMPANY);
    }

    private Optional<Organisation> firm() {
        return Optional.ofNullable(reader.scope().firm()).map(Scope.Firm::id).flatMap(organisations()::find);
    }

    private Organisations organisations() {
        return reader.keys().organisations();
    }
}
