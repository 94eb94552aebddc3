package org.bandeng.directory.importer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.community.DirectoryFile;
import org.bandeng.community.Organisation.Kind;
import org.bandeng.community.Organisations;
import org.bandeng.directory.editor.KnownPlaces;
import org.bandeng.directory.importer.ColumnMapping.Dialect;
import org.bandeng.spreadsheet.CellText;

/** The stored organisations and those of the files read so far. It finds them by their short and long names. */
final class KnownOrganisations {

    private static final Pattern NONE =
            Pattern.compile("(?:暂?无|没有?)(?:物业|物管)?(?:公司|管理|服务)?(?:\\(.*\\))?|(?:业主|居民)?自[管治]|[-—–/\\\\]+|n/a");
    private static final Pattern TITLE = Pattern.compile(".*(?:管家|师傅|志愿者|[员工长])");

    /** A community or a town, perhaps with the name of its office: 胜利街道梦园社区居委会. */
    private static final Pattern AUTHORITY =
            Pattern.compile("(?:.{2,12}?(?:镇|乡|街道)(?=.{2,}(?:社区|村)))?(.{2,12}?(?:社区|村|镇|乡|街道))"
                    + "(?:居委会?|居民委员会|委会|民委员会|(?:人民)?政府|办事处|办|党工?委|党总?支部?|工作站|(?:党群|便民|综合)?服务中心|综治中心)?");

    private static final Pattern LEGAL_FORM = Pattern.compile("\\([^()]*\\)|(?:物业|物管).*|(?:股份)?(?:有限)?(?:责任)?公司$");
    private static final Pattern REGION =
            Pattern.compile("^(?:.{2,7}?(?:省|自治区)|北京|天津|上海|重庆|[河湖][南北]|[山广][东西]|[江陕]西|辽宁|吉林|黑龙江|江苏|浙江"
                    + "|安徽|福建|[海云]南|四川|贵州|甘肃|青海|内蒙古|西藏|宁夏|新疆)?(?:.{0,4}?[市县])?(?=..)");

    private final KnownPlaces places;
    private final Map<String, Kind> kinds = new LinkedHashMap<>();
    private final Map<String, Kind> added = new LinkedHashMap<>();
    private final Map<String, List<String>> compoundsByCommunity = new HashMap<>();

    /** The offices of places, and the one that runs the installation. */
    private final Set<String> offices = new HashSet<>();

    KnownOrganisations(Organisations stored, KnownPlaces places) {
        this.places = places;
        stored.all().forEach(each -> kinds.put(each.name(), each.kind()));
        stored.own().ifPresent(own -> offices.add(own.name()));
    }

    /** Whether a cell says that there is no company. */
    static boolean isNone(String written) {
        return NONE.matcher(CellText.fold(written)).matches();
    }

    /** Whether a text names a person's post, such as 红管家. */
    static boolean isTitle(String written) {
        return TITLE.matcher(written).matches();
    }

    /** Returns the short name of a community or a town: 梦园社区 for 梦园居委会. Empty for other text. */
    static Optional<String> authorityIn(String written) {
        Matcher named = AUTHORITY.matcher(written.replaceFirst("(?<!社区)(?=居委会|居民委员会)", "社区"));
        return named.matches() ? Optional.of(named.group(1)) : Optional.empty();
    }

    static boolean isCommunity(String shortName) {
        return shortName.endsWith("社区") || shortName.endsWith("村");
    }

    /** Returns the organisations that are not stored yet. */
    Map<String, Kind> added() {
        return added;
    }

    boolean is(String name, Kind kind) {
        return kinds.get(name) == kind;
    }

    boolean has(String name) {
        return kinds.containsKey(name);
    }

    boolean hasTown() {
        return kinds.keySet().stream().anyMatch(name -> is(name, Kind.TOWN) && !offices.contains(name));
    }

    boolean isCompound(String written) {
        return places.place(written).isPresent();
    }

    String add(String name, Kind kind) {
        if (kinds.putIfAbsent(name, kind) == null) {
            added.put(name, kind);
        }
        return name;
    }

    /** The kind is the one that the database's {@code organisation_kind} will give it. */
    void addOffice(String name) {
        if (!name.isEmpty() && !has(name)) {
            boolean firm = name.matches("(?s).*(?:物业|物管|公司).*");
            Kind authority = name.matches("(?s).*(?:社区|居委|居民委员会|村委|村民委员会).*")
                    ? Kind.COMMUNITY
                    : name.matches("(?s).*(?:街道|镇|乡).*") ? Kind.TOWN : Kind.COMPANY;
            add(name, firm ? Kind.COMPANY : authority);
        }
    }

    /** Returns the name of the community in a cell of the column 社区, and adds it if it is new. */
    String addCommunity(DirectoryRow row, String written) {
        if (row.is(Dialect.EXPORT) || is(written, Kind.COMMUNITY)) {
            return add(written, Kind.COMMUNITY);
        }
        String full =
                CellText.oneLine(written) + (authorityIn(written).isPresent() || written.contains("社区") ? "" : "社区");
        String name = findAuthority(full).orElseGet(() -> add(full, Kind.COMMUNITY));
        row.readAs(Field.COMMUNITY, written, name);
        return name;
    }

    /** Takes all places as they will be after the import. */
    void assign(List<DirectoryFile.Row> rows) {
        for (DirectoryFile.Row row : rows) {
            offices.add(row.office());
            if (!row.community().isEmpty()) {
                compoundsByCommunity
                        .computeIfAbsent(row.community(), any -> new ArrayList<>())
                        .add(row.path().get(0));
            }
        }
    }

    /** Returns the compounds of the community that a text names. A place or a grid of exactly this name is no community. */
    List<String> compoundsOf(String written) {
        return compoundsByCommunity.isEmpty() || places.has(written)
                ? List.of()
                : compoundsByCommunity.getOrDefault(findAuthority(written).orElse(written), List.of());
    }

    /** Whether a text names the town. That may be known only as the employer in the same row. */
    boolean isTown(String written, String employer) {
        return is(written, Kind.TOWN)
                || authorityIn(written)
                        .filter(name ->
                                !isCommunity(name) && places.compound(written).isEmpty())
                        .filter(name -> findAuthority(name).isPresent()
                                || authorityIn(employer).equals(Optional.of(name)))
                        .isPresent();
    }

    /** Finds the organisation that a text clearly means. A company must manage a place. */
    Optional<String> find(String written) {
        if (has(written)) {
            return Optional.of(written)
                    .filter(name -> !is(name, Kind.COMPANY) || (offices.contains(name) && !isTitle(name)));
        }
        return findAuthority(written).or(() -> findFirm(written));
    }

    private Optional<String> findAuthority(String written) {
        if (is(written, Kind.COMMUNITY) || is(written, Kind.TOWN)) {
            return Optional.of(written);
        }
        return authorityIn(written)
                .flatMap(name -> kinds.keySet().stream()
                        .filter(each -> is(each, Kind.COMMUNITY) || is(each, Kind.TOWN))
                        .filter(each -> authorityIn(each).equals(Optional.of(name)))
                        .findFirst());
    }

    /** 万科 is 万科物业, but 梦园 alone may as well be the compound or the community. */
    private Optional<String> findFirm(String written) {
        String brand = brandOf(written);
        boolean property = written.matches("(?s).*物[业管].*");
        boolean ambiguous =
                brand.length() < 2 || (!property && (places.compound(written).isPresent() || has(written + "社区")));
        List<String> firms = kinds.keySet().stream()
                .filter(name ->
                        is(name, Kind.COMPANY) ? offices.contains(name) : is(name, Kind.CONTRACTOR) && !property)
                .filter(name -> brandOf(name).equals(brand))
                .toList();
        return firms.size() == 1 && !ambiguous ? Optional.of(firms.get(0)) : Optional.empty();
    }

    /** Returns 宁馨 for 吴忠市宁馨物业服务有限公司. */
    private static String brandOf(String name) {
        return REGION.matcher(LEGAL_FORM.matcher(CellText.fold(name)).replaceAll(""))
                .replaceFirst("");
    }
}
