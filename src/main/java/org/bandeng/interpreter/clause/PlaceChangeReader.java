package org.bandeng.interpreter.clause;

import static org.bandeng.chinese.ChineseNumerals.NUMBER;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Denials;
import org.bandeng.chinese.TextPattern;
import org.bandeng.community.Place;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CorrectionParser;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.nlu.place.PlaceReading;
import org.jspecify.annotations.Nullable;

/**
 * Reads whether a message changes a known place. A place that says where the resident is, or that is named for contrast or as the way,
 * changes nothing. These word lists only choose between a change, a question and a note.
 *
 * @param report the resident's words that the known place belongs to
 * @param script the category of that report
 */
record PlaceChangeReader(KnownPlace known, String report, String script) {

    /** The address in 我住 3号楼 belongs to the words before it. */
    private static final TextPattern LEADING_BLANK = TextPattern.compile("(?<=[住在是]) (?=" + NUMBER + ")");

    private static final TextPattern MISTAKE = TextPattern.compile(
            "(?<!别.)错了|(?<!别)[说写打记搞弄报填发]错|说差了|[写记]成|不对(?![劲头])|更正|纠正|改[成到为一]|[楼栋元]改|地[址点]|我[说报写]的是|怎么[成写记是变]|应该[是在]|其实[是在]|才对|室?是我家|^不是[，, ]");

    /** A protest quotes the place that is wrong. */
    private static final TextPattern QUOTED =
            TextPattern.compile("(?:(?:怎么|咋)[写记变]?[成是]|[写记弄搞]成)[^了，,。 ]{1,14}(?:了|(?=[，,。 ]))");

    static final Pattern LIVES_THERE =
            Pattern.compile("[我俺]们?(?:[^是]{0,5}住|[家屋]就?[是在0-9]|家地址|是" + NUMBER + ")|家住|现在住|^住|是我家");
    private static final TextPattern AT_HOME = TextPattern.compile("[我俺]们?家|家里|屋里|厨房|卫生间|厕所|卧室|客厅|阳台|马桶");
    private static final Pattern IS_THERE = Pattern.compile("[我俺]们?(?:现在|人|这会儿?|正|就|还){0,2}在");

    /** Where the resident parks or charges meanwhile. */
    static final Pattern MAKESHIFT = Pattern.compile(
            "(?:^|[我俺])[^他它，, ]{0,3}(?:先|暂时?|临时|只好|只能)(?:把车)?[停用放在去]|[我俺](?:把车|已经|现在)?(?:[挪换][到去了]|停[^被]{1,12}了$)");

    private static final Pattern ELSEWHERE =
            Pattern.compile("等(?:[你您着他]|$)|换[到房]|路过|经过|找我|[爬搬]|[走送放寄搁][到在]|钥匙|从.{1,8}[进来走过]|进来|[回去]了"
                    + "|(?:的|那个|那家|有个)(?:人|住户|业主|邻居|小?孩|老[人头太]|大[爷妈姐哥]|阿姨)|[漏渗流滴扔]下|[漏渗扔]的");

    private static final Pattern CONTRAST = Pattern.compile(
            "[修弄换装办]好|[修换装]了|[就都]好了|没事|没坏|没问题|没毛病|正常|亮着|好好的|是[好亮]的|人家|别的|上[次回]|以前|去年|怎么就|[就都]有(?!点)|[就都]没(?!有?人)");

    private static final TextPattern LIKEWISE = TextPattern.compile("也|都(?!说)|还有|另外|一样");
    private static final TextPattern ALSO_THERE = TextPattern.compile("也(?:是|这样|一样|[坏不没有停堵漏])");
    private static final TextPattern LANDMARK = TextPattern.compile("靠|挨着|离|往|对面|对着|旁边|边上|附近|[下后前]面|底下");
    private static final TextPattern NEXT_DOOR = TextPattern.compile("楼[上下]|隔壁|对门");

    /** 灯在5号楼 and 就是东门那个 say where the problem is. The group is what they say it of. */
    private static final TextPattern SAYS_WHERE =
            TextPattern.compile("(?:^| |(.))(?:[是在]|门牌号?|房号)(?=[0-9a-zA-Z一二三四五六七八九十东西南北地负中])(?!.{1,3}米)");

    private static final TextPattern FULL_ADDRESS = TextPattern.compile("(?:号楼|[栋幢座]) ?" + NUMBER + "{1,2}单元");

    /** Many people write on without a break after their room. With 的, it describes somebody or something instead. */
    private static final TextPattern UP_TO_ROOM =
            TextPattern.compile("(?:号楼|[栋幢座]|单元) ?[0-9]{3,4}+室?+(?=\\p{IsHan})(?!的)");

    /** Neither 2个 nor 明天2-4 is an address. */
    private static final Pattern NO_ADDRESS =
            Pattern.compile("第?[0-9一二两三四五六七八九十]{1,2}[个号]?|[^楼栋幢座元]{0,20}[天午晚周][^楼栋幢座元]{0,3}[0-9]-[0-9][^楼栋幢座元-]{0,20}");

    private static final TextPattern FILLERS = TextPattern.compile(
            "不好意思|对不起|抱歉|麻烦|谢谢|师傅|刚才|刚刚|位置|地方|具体|准确|门口|拐角|旁边|边上|附近|对面|[东西南北前后里外][面边头侧]|楼[道梯]间?"
                    + "|电梯口|车位|顶上|上[面方]|那[盏根]|[和跟]|过来|一下|[a-zA-Z零一二两三四五六七八九十负号楼栋幢座单元层室区就是在我俺们家住这那个儿里边的了啊呀吧呢哦噢嗯哈嘛么啦哎对不别请你您说上下改]|\\P{L}");

    static PlaceChangeReader of(MessageReader reader, KnownTicket ticket) {
        return new PlaceChangeReader(KnownPlace.of(reader, ticket), ticket.words(), ticket.script());
    }

    Optional<PlaceChange> read(String text) {
        if (isNoAddress(text)) {
            return Optional.empty();
        }
        boolean mistake = ownsMistake(text);
        Optional<PlaceChange> change =
                mistake || !CONTRAST.matcher(text).find() ? inClauses(text, mistake) : Optional.empty();
        return change.or(() -> missingPart(text));
    }

    /** While nobody could find the problem, an address in a clause of its own counts whatever the other clauses say. */
    private Optional<PlaceChange> missingPart(String text) {
        if (!(known.isVague() || known.lacksUnit()) || script.equals("emergency")) {
            return Optional.empty();
        }
        // A building alone is too often the one that is better off: 5号楼那边 早就修好了.
        return inClauses(UP_TO_ROOM.replaceAll(text, "$0，"), false)
                .filter(change -> change.kind() == PlaceChange.Kind.REFINES)
                .filter(change -> !isWholeBuilding(change.place()));
    }

    private boolean isWholeBuilding(PlaceMatch match) {
        Place place = known.reader().placeWithId(match.one().value());
        return place != null
                && place.kind() == Place.Kind.BUILDING
                && match.one().name().equals(place.fullName());
    }

    private Optional<PlaceChange> inClauses(String text, boolean mistake) {
        List<String> clauses = Clauses.of(LEADING_BLANK.replaceAll(QUOTED.replaceAll(text, "，"), ""));
        Predicate<String> lives = LIVES_THERE.asPredicate();
        // The address may stand apart from the words that call it the resident's: 俺在他楼上住 1号楼1单元201.
        Predicate<String> ownAddress =
                lives.or(clause -> lives.test(text) && !mistake && clause.matches(".*[0-9]{3}.*"));
        Predicate<String> aside =
                ELSEWHERE.asPredicate().or(CONTRAST.asPredicate()).or(MAKESHIFT.asPredicate());
        boolean ownFlat =
                isInFlat() || isAtHome() || lacksBuilding() || (mistake && KnownPlace.isIndoors(known.place()));
        return among(clauses, aside.or(ownAddress).or(IS_THERE.asPredicate()), text, mistake)
                .or(() -> ownFlat
                        ? ofOwnFlat(clauses, aside.or(IS_THERE.asPredicate()), text, mistake)
                        : Optional.empty())
                .or(() -> among(clauses, aside.or(ownAddress), text, false)
                        .filter(change -> KnownPlace.isIndoors(known.place()) || isUnplaced())
                        .filter(change -> change.alone() || mistake))
                .or(() -> firstSpot(text));
    }

    /** A bare number answers a receipt that has asked for the unit. */
    private boolean isNoAddress(String text) {
        boolean unit = known.lacksUnit() && !text.contains("个") && AnswerPatterns.ordinal(text) > 0;
        return !unit && NO_ADDRESS.matcher(text).matches();
    }

    /** A late answer to the question for the place counts even if the directory lacks it. */
    private Optional<PlaceChange> firstSpot(String text) {
        return Optional.of(text)
                .filter(any -> known.isVague() && !script.equals("emergency") && !namesPlace(text))
                .map(PlaceWords::spotIn)
                .filter(spot -> !spot.isEmpty())
                .map(spot -> known.place() == null
                        ? new PlaceMatch(List.of(new Candidate("", spot)), true, true)
                        : MessageReader.only(known.place(), "（" + spot + "）"))
                .filter(place -> saysOnlyWhere(text, place))
                .map(place -> new PlaceChange(PlaceChange.Kind.REFINES, place, text, true, PlaceMatch.NOWHERE));
    }

    /** The resident's own room is never the place of a complaint about a neighbour. */
    private Optional<PlaceChange> ofOwnFlat(
            List<String> clauses, Predicate<String> aside, String text, boolean mistake) {
        return among(clauses, aside, text, mistake).flatMap(change -> {
            Place flat = known.reader().placeWithId(change.place().one().value());
            PlaceMatch place = isAboutNeighbour() && flat != null ? MessageReader.only(flat, "") : change.place();
            PlaceMatch home = isAtHome() && KnownPlace.isIndoors(flat) ? change.place() : PlaceMatch.NOWHERE;
            PlaceChange.Kind kind =
                    isInFlat() || isAtHome() || lacksBuilding() ? change.kind() : PlaceChange.Kind.DIFFERS;
            return Optional.of(new PlaceChange(kind, place, change.words(), change.alone(), home))
                    .filter(any -> known.isChangedBy(place));
        });
    }

    private Optional<PlaceChange> among(List<String> clauses, Predicate<String> aside, String text, boolean mistake) {
        List<String> kept =
                withoutGuidingFloor(clauses.stream().filter(aside.negate()).toList(), mistake);
        List<String> naming = kept.stream()
                .filter(clause -> !Denials.removeFrom(clause).isEmpty())
                .map(CorrectionParser::withoutNegatedPart)
                .filter(this::namesPlace)
                .toList();
        if (naming.isEmpty()) {
            return Optional.empty();
        }
        String all = String.join(" ", kept);
        // The wrong place may come before the right one: 南门不对 东门.
        return Optional.of(all)
                .filter(words -> known.isChangedBy(known.correctedBy(words)))
                .or(() -> Optional.of(naming.get(naming.size() - 1))
                        .filter(clause -> mistake && known.isChangedBy(known.with(clause))))
                .flatMap(words -> change(words, String.join(" ", naming), text, mistake));
    }

    /** A second floor that only shows the way to the first, or is the corrected one, makes no list: 是6楼 五楼半往上那个. */
    private List<String> withoutGuidingFloor(List<String> clauses, boolean mistake) {
        List<String> floors = clauses.stream().filter(this::namesFloor).toList();
        if (floors.size() != 2
                || !known.with(String.join(" ", floors)).places().stream()
                        .allMatch(both -> both.name().contains("、"))
                || LIKEWISE.occursIn(String.join(" ", floors))) {
            return clauses;
        }
        String second = floors.get(1);
        boolean guides = LANDMARK.occursIn(second) || (mistake && !known.isChangedBy(known.with(second)));
        return guides && known.isChangedBy(known.with(floors.get(0)))
                ? clauses.stream().filter(clause -> !clause.equals(second)).toList()
                : clauses;
    }

    private boolean namesFloor(String clause) {
        PlaceMatch place = known.with(clause);
        return place.isOne() && place.one().name().endsWith("层");
    }

    private Optional<PlaceChange> change(String words, String naming, String text, boolean mistake) {
        PlaceMatch place = completed(known.correctedBy(words), words);
        boolean plain = saysOnlyWhere(naming, place);
        if (!mistake && saysOnlyWhere(text, place) && isPartOfGarage(place)) {
            PlaceMatch part =
                    MessageReader.only(Objects.requireNonNull(known.place()), "（" + known.nameOf(place) + "）");
            return Optional.of(new PlaceChange(PlaceChange.Kind.REFINES, part, words, true, PlaceMatch.NOWHERE));
        }
        return kindOf(place, naming, plain, mistake || (saysOnlyWhere(text, place) && isOnlyEstate(words)))
                .map(kind ->
                        new PlaceChange(kind, place, words, saysOnlyWhere(text, place), homeIn(text, place, mistake)));
    }

    /** An estate's name alone corrects the one that the receipt has named. */
    private boolean isOnlyEstate(String words) {
        PlaceReading said = known.reader().read(words, null);
        return known.reader().directory().hasSeveralEstates()
                && said.namesEstate()
                && said.written().inside().isEmpty();
    }

    /** The receipt has asked where it is, so an address in any wording is the answer. */
    private boolean isAwaited() {
        return (known.isVague() || known.lacksEstate())
                && !script.equals("emergency")
                && new ReportPlace(known.reader(), script, report).lacksPart(known);
    }

    /** A garage lies under many buildings, so an address by itself says which part of it is meant. */
    private boolean isPartOfGarage(PlaceMatch place) {
        return known.place() != null
                && known.name().matches(".*(?:车库|地库)")
                && KnownPlace.isIndoors(known.reader().placeWithId(place.one().value()));
    }

    /** A report may have named its unit, floor or room before its building was known. */
    private PlaceMatch completed(PlaceMatch place, String words) {
        Place named = place.isOne() ? known.reader().placeWithId(place.one().value()) : null;
        if (named == null || !(known.isVague() || known.lacksUnit())) {
            return place;
        }
        // Asked for an address, people in a dispute give their own, and staff must not be sent to that door.
        HomeAddress home = known.reader().home();
        boolean ownRoom = isAboutNeighbour()
                && KnownPlace.isIndoors(named)
                && !NeighbourComplaint.pointsAtNeighbour(words)
                && (script.equals("neighbour-dispute")
                        || (home != null && home.name().equals(place.one().name())));
        return ownRoom
                ? MessageReader.only(named, "")
                : new PartialAddress(known.reader(), script, report, "").addedTo(place, words);
    }

    private Optional<PlaceChange.Kind> kindOf(PlaceMatch place, String naming, boolean plain, boolean mistake) {
        Place other = known.reader().placeWithId(place.one().value());
        boolean sameUnit = other != null && other.equals(known.place());
        if (!mistake && LIKEWISE.occursIn(naming)) {
            return Optional.of(PlaceChange.Kind.ALSO).filter(also -> !sameUnit && ALSO_THERE.occursIn(naming));
        }
        if (sameUnit && !isAboutNeighbour() && !mistake && NEXT_DOOR.occursIn(naming)) {
            return Optional.empty();
        }
        return mistake && plain ? Optional.of(PlaceChange.Kind.CORRECTS) : byComparison(place, naming, plain, mistake);
    }

    private Optional<PlaceChange.Kind> byComparison(PlaceMatch place, String naming, boolean plain, boolean mistake) {
        Place other = known.reader().placeWithId(place.one().value());
        if (!plain && !mistake && !saysWhere(naming) && !isAwaited()) {
            return Optional.empty();
        }
        return known.isRefinedBy(place)
                ? Optional.of(PlaceChange.Kind.REFINES)
                : Optional.of(PlaceChange.Kind.DIFFERS).filter(differs -> mistake || !isLandmark(other, naming));
    }

    private boolean saysWhere(String words) {
        return FULL_ADDRESS.occursIn(words)
                || SAYS_WHERE
                        .matcher(words)
                        .results()
                        .anyMatch(said -> said.group(1) == null || (report + "就个它的实").contains(said.group(1)));
    }

    /** A gate says where a building is, and a building which part of the garage is meant. */
    private boolean isLandmark(@Nullable Place other, String naming) {
        return known.place() != null
                && KnownPlace.isIndoors(other) != KnownPlace.isIndoors(known.place())
                && LANDMARK.occursIn(naming);
    }

    /** A repair that was registered at the stored home and is really in another flat shows that the home is wrong. */
    private PlaceMatch homeIn(String text, PlaceMatch place, boolean mistake) {
        Place flat = known.reader().placeWithId(place.one().value());
        boolean own = isAtHome()
                && AT_HOME.occursIn(report)
                && !isAboutNeighbour()
                && flat != null
                && flat.kind() == Place.Kind.UNIT
                && !place.one().name().endsWith("层")
                && !text.contains("家")
                && (mistake || saysOnlyWhere(text, place));
        return own ? place : PlaceMatch.NOWHERE;
    }

    boolean ownsMistake(String text) {
        return MISTAKE.occursIn(text)
                || Denials.in(text).stream().anyMatch(denied -> namesPlace(denied) || denied.endsWith("家"));
    }

    /** 我家 alone is no address here, because residents say it of their children and their cars too. */
    private boolean namesPlace(String clause) {
        return !known.with(clause.replace("家", "")).places().isEmpty();
    }

    /** Returns whether the words have at most one character that is neither in an address nor in the report. */
    private boolean saysOnlyWhere(String words, PlaceMatch place) {
        return lettersBeside(words, place) <= 1;
    }

    long lettersBeside(String words, PlaceMatch place) {
        Place named = known.reader().placeWithId(place.one().value());
        String said = report
                + known.name()
                + place.one().name()
                + (named == null
                        ? ""
                        : known.reader().directory().selfAndAncestors(named).stream()
                                .map(Place::aliases)
                                .toList());
        String rest = Denials.removeFrom(MISTAKE.replaceAll(QUOTED.replaceAll(words, " "), " "));
        return FILLERS.replaceAll(rest, "")
                .chars()
                .filter(sign -> said.indexOf(sign) < 0)
                .count();
    }

    private boolean isAboutNeighbour() {
        return NeighbourComplaint.in(script, report).isPresent();
    }

    private boolean isInFlat() {
        String gloss = known.reader().understanding().analyses().gloss(report);
        return !isAboutNeighbour()
                && (isUnplaced() || KnownPlace.isIndoors(known.place()))
                && (AT_HOME.occursIn(gloss) || known.name().matches(".*[0-9]{3}\\D?") || lacksBuilding());
    }

    /** 我住3号楼 is then the late answer to the question for the place. */
    private boolean lacksBuilding() {
        return isUnplaced()
                && !script.equals("emergency")
                && PlaceWords.fitAnyBuilding(known.isVague() ? report : known.name());
    }

    private boolean isUnplaced() {
        return known.place() == null || known.isVague();
    }

    /** Returns whether the known place was taken from the stored home. */
    private boolean isAtHome() {
        HomeAddress home = known.reader().home();
        return home != null
                && home.place().equals(known.place())
                && !known.reader()
                        .understanding()
                        .place(report, known.reader().directory())
                        .named();
    }
}
