package org.bandeng.directory.importer;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.PeopleFile;
import org.bandeng.community.Trade;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.directory.importer.PersonNames.Person;
import org.bandeng.spreadsheet.CellText;

/** Reads whom people work for. A firm's people see fewer tickets, so a doubtful cell sets no employer, and removes none. */
final class EmployerReader {

    private static final Set<Trade> MANUAL = EnumSet.of(
            Trade.ELECTRICIAN,
            Trade.PLUMBER,
            Trade.HEATING,
            Trade.LIFT_MECHANIC,
            Trade.ELECTRONICS,
            Trade.CLEANER,
            Trade.GARDENER,
            Trade.GUARD,
            Trade.FIRE_WARDEN,
            Trade.REPAIRER);

    /** A department, or a kind of firm without a name: 工程部, 保安队, 外包保洁. */
    private static final Pattern NO_FIRM = Pattern.compile(".*(?:物业|物管).*|.*[部班组科室处]"
            + "|(?:外[包聘委]|第三方|个[人体]|临时|劳务|派遣|其他|综合|应急|电梯|维[保修]|保[洁安]|绿化|消防|工程|水电|秩序|服务|厂家|公司|单位|队)++");

    private final KnownOrganisations organisations;
    private final Map<String, String> stored = new HashMap<>();
    private final Map<List<String>, Claim> claims = new LinkedHashMap<>();
    private Employers ofTable = new Employers(List.of(), Set.of());

    /** What a row says about a person with this title. */
    private record Claim(DirectoryRow row, Person person, String title) {}

    EmployerReader(KnownOrganisations organisations, List<PeopleFile.Row> stored) {
        this.organisations = organisations;
        stored.forEach(row -> this.stored.put(row.code(), row.employer()));
    }

    void startTable(Employers employers) {
        ofTable = employers;
    }

    /** Notes a row's employer, and adds it to the organisations if it clearly is a new one. */
    void read(DirectoryRow row, Person person, String title) {
        String written = row.cell(Field.EMPLOYER);
        List<String> key = List.of(person.code(), title, written, row.cell(Field.COMMUNITY));
        if (claims.putIfAbsent(key, new Claim(row, person, title)) != null
                || written.isEmpty()
                || organisations.find(written).isPresent()
                || organisations.isCompound(written)) {
            return;
        }
        Optional<String> authority = KnownOrganisations.authorityIn(written);
        boolean volunteer = Namesakes.isVolunteer(title);
        if (authority.filter(KnownOrganisations::isCommunity).isPresent()) {
            organisations.add(written, Kind.COMMUNITY);
        } else if (authority.isPresent() && !volunteer && !organisations.hasTown()) {
            organisations.add(written, Kind.TOWN);
        } else if (authority.isEmpty() && !volunteer && isContractor(written, Trade.of(title))) {
            organisations.add(CellText.oneLine(written), Kind.CONTRACTOR);
        }
    }

    /** A bare brand may be a property company, except that lifts are always left to outside firms. */
    private boolean isContractor(String written, Set<Trade> trades) {
        if (Collections.disjoint(trades, MANUAL)
                || NO_FIRM.matcher(written).matches()
                || KnownOrganisations.isTitle(written)
                || KnownOrganisations.isNone(written)) {
            return false;
        }
        boolean firm = written.endsWith("公司")
                || !Collections.disjoint(Trade.of(written), MANUAL)
                || trades.contains(Trade.LIFT_MECHANIC);
        return written.endsWith("队") || (firm && !ofTable.isOffice(written));
    }

    /** Returns each person's employer by their code. It waits for all rows, because a later one may add an organisation. */
    Map<String, String> settle() {
        Map<String, String> read = new HashMap<>();
        Set<String> doubted = new HashSet<>();
        for (Claim claim : claims.values()) {
            String code = claim.person.code();
            Optional<String> employer = named(claim).or(() -> communityOf(claim));
            if (employer.filter(name -> !name.equals(read.computeIfAbsent(code, any -> name)))
                    .isPresent()) {
                doubted.add(code);
                report(claim, claim.person.name());
            }
        }
        read.keySet().removeAll(doubted);
        stored.forEach(read::putIfAbsent);
        return read;
    }

    private Optional<String> named(Claim claim) {
        String written = claim.row.cell(Field.EMPLOYER);
        if (written.isEmpty()) {
            return Optional.empty();
        }
        if (written.equals(stored.get(claim.person.code()))
                || (claim.row.is(Dialect.EXPORT) && organisations.has(written))) {
            return Optional.of(written);
        }
        // A volunteer's own job says nothing about their work in the community.
        Optional<String> found = organisations
                .find(CellText.oneLine(written))
                .filter(name -> !(Namesakes.isVolunteer(claim.title) && organisations.is(name, Kind.CONTRACTOR)));
        found.ifPresentOrElse(name -> claim.row.readAs(Field.EMPLOYER, written, name), () -> report(claim, written));
        return found;
    }

    /** 所属社区 is the employer of a volunteer or a social worker. Of an electrician, it only says where they work. */
    private Optional<String> communityOf(Claim claim) {
        String before = stored.getOrDefault(claim.person.code(), "");
        boolean ofCommunity = Namesakes.isVolunteer(claim.title) || claim.title.matches(".*(?:社区|社工|网格|书记).*");
        return Optional.of(claim.row.cell(Field.COMMUNITY))
                .filter(written -> !written.isEmpty()
                        && ofCommunity
                        && !claim.row.cell(Field.EMPLOYER).contains("物业"))
                .filter(any -> before.isEmpty() || organisations.is(before, Kind.COMMUNITY))
                .map(written -> organisations.addCommunity(claim.row, written));
    }

    private static void report(Claim claim, String example) {
        claim.row.notice(
                claim.row.table().headerOf(Field.EMPLOYER), Notice.EMPLOYER_UNCLEAR, DirectoryTable.excerpt(example));
    }
}
