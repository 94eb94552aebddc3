package org.bandeng.directory.importer;

import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.bandeng.community.Trade;
import org.bandeng.directory.importer.ColumnMapping.Dialect;

/**
 * Keeps a contractor's name with the titles of its people, so that the 驻点维保（日立电梯） is asked about lifts. The office's own
 * name stays out, because 绿城环境物业 employs more than cleaners.
 */
final class Employers {

    private static final int MAX_TITLE_LENGTH = 100;

    private static final Pattern OFFICE = Pattern.compile("物业|物管|管理处|社区|居委|街道|支部|业委|^本|^自[有聘]");
    private static final Pattern LEGAL_FORM = Pattern.compile("[(（][^()（）]*[)）]|(?:股份)?有限.*");

    /** A volunteer's employer says nothing about what they do in the community. */
    private static final Pattern VOLUNTEER = Pattern.compile("[楼栋门元]组?长|小组长|志愿|党员|委员|代表|书记|红管家");

    /** What a repairer can be specialised in. The repairer of a cleaning company is still no cleaner. */
    private static final Set<Trade> TECHNICAL = EnumSet.of(
            Trade.ELECTRICIAN,
            Trade.PLUMBER,
            Trade.HEATING,
            Trade.LIFT_MECHANIC,
            Trade.ELECTRONICS,
            Trade.FIRE_WARDEN,
            Trade.PARKING);

    /** For each employer, the trades of those of its people whose work its name does not speak of. */
    private final Map<String, Set<Set<Trade>>> otherTrades = new HashMap<>();

    private final Set<String> storedTitles;

    /** Takes the rows of one table. The routing may name the stored titles, so these change only to tell another trade. */
    Employers(List<DirectoryRow> rows, Set<String> storedTitles) {
        this.storedTitles = storedTitles;
        for (DirectoryRow row : rows) {
            String employer = row.cell(Field.EMPLOYER);
            Set<Trade> trades = employer.isEmpty() ? Set.of() : Trade.of(row.cell(Field.ROLE));
            if (!trades.stream().allMatch(Trade::isGeneral) && Collections.disjoint(trades, Trade.of(employer))) {
                otherTrades.computeIfAbsent(employer, any -> new HashSet<>()).add(trades);
            }
        }
    }

    /** Returns a row's title with its contractor, unless that would give the person a trade which is not theirs. */
    String completed(DirectoryRow row, String title) {
        if (row.is(Dialect.EXPORT) && row.table().headerOf(Field.EMPLOYER).equals(Field.EMPLOYER.code())) {
            return title;
        }
        String employer =
                isOffice(row.above(Field.EMPLOYER)) ? row.cell(Field.EMPLOYER) : row.continuedCell(Field.EMPLOYER);
        String name = LEGAL_FORM.matcher(employer).replaceAll("").strip();
        if (name.isEmpty() || title.contains(name)) {
            return title;
        }
        String longer = UsualRoles.withDetail(title, name);
        String header = row.table().headerOf(Field.EMPLOYER);
        boolean settled = storedTitles.contains(title)
                && !storedTitles.contains(longer)
                && Trade.of(title).equals(Trade.of(longer));
        if (settled || isOffice(employer) || longer.length() > MAX_TITLE_LENGTH || !fits(title, Trade.of(longer))) {
            row.notice(header, Notice.EMPLOYER_LEFT_OUT, DirectoryTable.excerpt(employer));
            return title;
        }
        if (Trade.of(longer).equals(Set.of(Trade.REPAIRER))) {
            row.notice(header, Notice.GENERAL_REPAIRER, longer);
        }
        return longer;
    }

    /** Not every property company has 物业 in its name, but 绿城环境 with a steward is one, and so is 万科 with two trades. */
    boolean isOffice(String employer) {
        Set<Trade> named = Trade.of(employer);
        boolean service = named.stream().anyMatch(trade -> !trade.isGeneral() && !TECHNICAL.contains(trade));
        return OFFICE.matcher(employer).find()
                || otherTrades.getOrDefault(employer, Set.of()).size() > (service ? 0 : 1);
    }

    /** An employer may tell a trade that the title leaves open, but never adds one to a trade that it names. */
    private static boolean fits(String title, Set<Trade> withEmployer) {
        Set<Trade> own = Trade.of(title);
        if (VOLUNTEER.matcher(title).find()) {
            return false;
        }
        return own.isEmpty()
                || own.equals(withEmployer)
                || (!withEmployer.isEmpty()
                        && (own.equals(Set.of(Trade.MANAGER))
                                || (own.equals(Set.of(Trade.REPAIRER)) && TECHNICAL.containsAll(withEmployer))));
    }
}
