package org.bandeng.dialog.slot;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.CandidateMatcher;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.ValueType;
import org.bandeng.dialog.YesNo;

/**
 * A slot for a place in the community. A place that is not in the directory is stored verbatim at the second attempt, so that
 * the report is not lost.
 *
 * @param home whether to use the resident's home address if no place is mentioned
 * @param ifNeeded whether a report waits for it only if it must, and takes the first answer as it is
 * @param estateOnly whether the estate is enough
 */
public record PlaceSlot(boolean home, boolean ifNeeded, boolean estateOnly) implements SlotType {

    /** An emergency and a home address get a second question. The first answer for a report counts as the last. */
    private static final int TRIES = 2;

    /** A place before an admission: 南门那边 具体不太清楚. */
    private static final Pattern HEDGED_PLACE = Pattern.compile("[^不没忘]{2,20}(?:那边|那儿|旁边|附近|对面|门口|后面|前面)");

    /** Matches a freely described place: 喷水池旁边, 车棚最里头. */
    private static final Pattern SOMEWHERE = Pattern.compile(
            "[东西南北上下左右前后里外中旁边]+(边|面|头|侧|间|口|角)|哪[儿里]?都|到处|[全整]个?小区|旁边|跟前|附近|对面|隔壁|楼下|楼上|楼顶|门口|拐角|拐弯|尽头|当中|之间|那儿?$|米$|区[0-9]|[门路街园池亭棚库场站房店桥坡角区楼栋梯室厅台院处口边外旁前后]$");

    /** Matches a floor or a home without a building: 三楼到四楼拐角 and 我家门口 could be in any building. */
    private static final Pattern WITHOUT_BUILDING =
            Pattern.compile("[就在是]{0,2}(?:[0-9一二三四五六七八九十]{1,2}[楼层]|[我咱俺]们?[家楼])");

    /** Matches a cause that only sounds like a place: 应该是楼上漏的. */
    private static final Pattern CAUSE = Pattern.compile("(?:楼[上下]|隔壁|对门).{0,6}[漏渗流滴扔传弄][下过]?来?的$");

    /** The words around a repeated place: 就是15号楼啊. */
    private static final Pattern FILLERS = Pattern.compile("^(?:[我都]说了|就[是在]){1,2}(?=..)|(?<=..)[啊呀嘛！!。]{1,3}$");

    private static final Pattern DETAIL =
            Pattern.compile("[^楼栋门路街园场库棚]{0,12}(?:[天周月久]了|特别.|太.{1,2}了|[黑臭吵冷]得?很?|厉害|严重|摔.{0,3})[啊。！!]?");

    private static final Pattern WAIT =
            Pattern.compile("(?:等一?[下等会]儿?|稍等|快点?来?|赶紧的?来?|[，,啊\\s]){0,4}(?:我去?(?:看看|看一?下|问问|问一?下).{0,4})?");

    private static final Pattern THANKS =
            Pattern.compile("(?:好的?|[，,\\s])*+(?:谢谢|多谢|感谢|辛苦|麻烦)(?:[你您们了啊啦哈，,。！!\\s]|同志|师傅){0,8}");

    /** Chooses every place of a list: 都是, 两个都坏了. */
    private static final Pattern ALL =
            Pattern.compile("(?:这?[两三几][个栋]?(?:单元|楼)?|俩|全)?都(?!不[是对在知清晓记像]|没有[啊呀呢。]?$|没坏|错|行|可以).{1,4}");

    private static final int SHORTEST = 2;
    private static final int LONGEST_NAME = 10;
    private static final int LONGEST_DESCRIPTION = 20;

    /** 不知道哪个门 says nothing, but 不知道几单元，最西边 does. */
    private static final int LONGEST_REFUSAL = 7;

    @Override
    public String name() {
        return "place";
    }

    @Override
    public ValueType type() {
        return ValueType.TEXT;
    }

    @Override
    public String label() {
        return "地点";
    }

    @Override
    public String retryPromptName() {
        return "again-place";
    }

    @Override
    public int longest() {
        return 40;
    }

    @Override
    public SlotMatch parse(Input input, ParseContext moment) {
        if (input instanceof Input.Position position && position.place().isOne()) {
            return new SlotMatch.Filled(position.place().one().answer(), "位置");
        }
        if (input instanceof Input.Position position && position.place().isAmbiguous()) {
            return several(position.place());
        }
        if (input instanceof Input.Position position && !position.label().isBlank()) {
            return new SlotMatch.Filled(new Answer("", position.label()), "位置");
        }
        if (!(input instanceof Input.Words words)) {
            return SlotMatch.NONE;
        }
        if (moment.offered().size() > 1 && ALL.matcher(words.text()).matches()) {
            String names = moment.offered().stream().map(Candidate::name).collect(Collectors.joining("、"));
            return new SlotMatch.Filled(new Answer(moment.offered().get(0).value(), names), "都是");
        }
        Optional<Candidate> chosen =
                CandidateMatcher.match(words.text(), moment.offered()).filter(one -> isMeant(one, words, moment));
        if (chosen.isPresent()) {
            return new SlotMatch.Filled(chosen.get().answer(), "选了一个");
        }
        PlaceMatch match = words.analysis().place();
        if (match.lacksEstate()) {
            return several(match);
        }
        if (match.isOne() && (match.complete() || estateOnly || moment.tries() > 0 || (ifNeeded && !match.wide()))) {
            return new SlotMatch.Filled(match.one().answer(), "“" + words.text() + "”");
        }
        if (match.isOne()) {
            return new SlotMatch.Partial(match.one(), match.wide());
        }
        // A list that was shown already would only be shown again.
        return match.isAmbiguous() && !match.places().equals(moment.offered())
                ? new SlotMatch.Several(match.places())
                : match.isAmbiguous()
                        ? new SlotMatch.Filled(withDescription(Answer.NOTHING, description(words.text())), "原话")
                        : unknown(words, moment);
    }

    private static SlotMatch several(PlaceMatch match) {
        String words = match.unplaced();
        return words == null
                ? new SlotMatch.Several(match.places())
                : new SlotMatch.Unplaced(
                        words, match.places().size() <= PlaceMatch.MOST_ESTATES_LISTED ? match.places() : List.of());
    }

    /** The directory beats a likeness with the menu: 金水湾 is not 御景湾, and neither is a name that the directory lacks. */
    private static boolean isMeant(Candidate chosen, Input.Words words, ParseContext moment) {
        PlaceMatch said = words.place();
        boolean quoted = !said.lacksEstate()
                && !lacksEstate(moment.coarse())
                && chosen.name().contains(AnswerPatterns.normalize(words.text()));
        if (AnswerPatterns.ordinal(words.text()) > 0 || quoted) {
            return true;
        }
        return said.places().isEmpty()
                ? !lacksEstate(moment.coarse())
                : !said.lacksEstate()
                        && said.places().stream()
                                .anyMatch(each -> each.value().equals(chosen.value())
                                        || chosen.name().startsWith(each.name())
                                        || each.name().startsWith(chosen.name()));
    }

    /** Returns whether a question has kept words for a place, and waits for their estate. */
    public static boolean lacksEstate(Answer coarse) {
        return coarse.value().isEmpty() && !coarse.text().isEmpty();
    }

    private static SlotMatch unknown(Input.Words words, ParseContext moment) {
        if (moment.optional() && AnswerPatterns.isRefusal(words.text())) {
            return SlotMatch.SKIPPED;
        }
        boolean coarse = !moment.coarse().equals(Answer.NOTHING);
        if (!coarse && isNoPlace(words.text())) {
            return moment.tries() + 1 < TRIES ? SlotMatch.NONE : SlotMatch.SKIPPED;
        }
        if (!coarse
                && moment.tries() == 0
                && (WITHOUT_BUILDING
                                .matcher(AnswerPatterns.normalize(words.text()))
                                .lookingAt()
                        || CAUSE.matcher(words.text()).find())
                && !words.analysis().place().named()) {
            return SlotMatch.NONE;
        }
        String described = description(words.text());
        if (described.isEmpty()) {
            return coarse
                    ? new SlotMatch.Filled(moment.coarse(), "原话")
                    : moment.tries() + 1 < TRIES ? SlotMatch.NONE : SlotMatch.SKIPPED;
        }
        return coarse || moment.tries() + 1 >= TRIES || isSomewhere(described)
                ? new SlotMatch.Filled(withDescription(moment.coarse(), described), "原话")
                : SlotMatch.NONE;
    }

    /** Returns the spot of words that name no place of the directory, or only the estate. */
    public static Optional<Answer> spotIn(Input.Words words) {
        PlaceMatch match = words.place();
        boolean inEstate = match.isOne() && match.wide();
        return Optional.of(words.text())
                .filter(text -> inEstate || match.places().isEmpty())
                .map(text -> PlaceWords.spotIn(match.withoutEstateIn(text)))
                .filter(spot -> !spot.isEmpty())
                .map(spot -> withDescription(inEstate ? match.one().answer() : Answer.NOTHING, spot));
    }

    /** Returns the clauses that say where, or a few words that may be a name. A sentence is never stored as a place. */
    public static String description(String words) {
        List<String> clauses = Clauses.punctuated(words);
        List<String> where = clauses.stream()
                .filter(clause -> clause.length() <= LONGEST_DESCRIPTION
                        && (isSomewhere(clause) || AnswerPatterns.isUnknown(clause)))
                .toList();
        if (where.stream().noneMatch(PlaceSlot::isSomewhere)) {
            return clauses.size() == 1 && words.length() <= LONGEST_NAME ? words : "";
        }
        return where.size() == clauses.size() ? words : String.join("，", where);
    }

    public static boolean isSomewhere(String words) {
        return SOMEWHERE.matcher(AnswerPatterns.normalize(words)).find();
    }

    /** Whether the text is never stored as a place, however often it is sent: 是, 2, 我不知道. */
    private static boolean isNoPlace(String words) {
        return postponesAnswer(words)
                || THANKS.matcher(words).matches()
                || YesNo.isYes(words)
                || YesNo.isNo(words)
                || AnswerPatterns.ordinal(words) > 0
                || AnswerPatterns.isRefusal(words)
                || AnswerPatterns.isUnknown(words)
                        && !HEDGED_PLACE.matcher(words).lookingAt()
                || AnswerPatterns.normalize(words).length() < SHORTEST;
    }

    /** Whether the text goes on describing the problem instead of naming a place: 坏三天了, 晚上特别黑. */
    public static boolean isDetail(String words) {
        return DETAIL.matcher(words).matches() && !SOMEWHERE.matcher(words).find();
    }

    private static boolean postponesAnswer(String words) {
        return isDetail(words) || !words.isBlank() && WAIT.matcher(words).matches();
    }

    /** Combines the partial place with the resident's description. */
    private static Answer withDescription(Answer coarse, String words) {
        if (coarse.text().isEmpty()) {
            return new Answer("", FILLERS.matcher(words).replaceAll(""));
        }
        boolean nothing =
                !(words.length() > LONGEST_REFUSAL && SOMEWHERE.matcher(words).find())
                        && (AnswerPatterns.isUnknown(words) || AnswerPatterns.isRefusal(words) || YesNo.isNo(words));
        String text = nothing ? coarse.text() : coarse.text() + "（" + words + "）";
        return new Answer(coarse.value(), text);
    }

    @Override
    public Optional<Answer> extractMentioned(Input.Words words) {
        PlaceMatch match = words.analysis().place();
        return match.isClear()
                ? Optional.of(match.one().answer())
                : Optional.of(Answer.NOTHING).filter(none -> match.equals(PlaceMatch.NOT_NEEDED));
    }
}
