package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;

/** Reads whether the sender says that they have left the community. Neighbours leave too, and 搬走 also means to carry a thing off. */
public record Departure(Clause said) {

    private static final String HERE = "(?:[这那你咱贵本]|[小社]区)";

    private static final List<TextPattern> LEAVING = List.of(
            TextPattern.compile("(?:[搬迁][走离出]|退了?[租房])(?!的.|了一[个点些半])|不租(?=了)"),
            TextPattern.compile("搬(?:家?[到去回]了?)?(?:外[地省]|别的?[处地小社城]|其[他它]|老家|国外)"),
            TextPattern.compile("搬家?(?:到[^，。,]{2,8}去|去[^，。,]{2,8})(?=了)|不[在再](?!家)[^，。,]{1,8}住(?=了)|不住在?[^院家](?=了)"),
            TextPattern.compile("房子?.{0,6}?(?:卖|过户|退[了掉])|卖了?房"),
            TextPattern.compile("不再?住(?:在?" + HERE + "|(?=了))"),
            TextPattern.compile("不在" + HERE + ".{0,4}?[住区]|不是.{0,6}(?:业主|住户|居民)(?=了)"));

    private static final TextPattern MOVING = TextPattern.compile("搬家?[到去回]");
    private static final TextPattern MOVED_HOUSE = TextPattern.compile("搬家");
    private static final TextPattern DELETE_ADDRESS = TextPattern.compile("[地住]址.?删|删.{0,4}[地住]址");

    /** What may stand between the subject and its verb, or before both. */
    private static final List<Pattern> FILLERS = List.of(
            Pattern.compile("(?:[上去前今昨这本]个?|[0-9一二两三四五六七八九十半几]{1,4}个?多?)(?:[年月周天]|星期|礼拜)[份初底末前]?就?"),
            Pattern.compile("[年月][初底前]就?|[之以]前就?|早就?|已[经于]?|现在|目前|最近|前阵子|刚|都|也|正式|其实|(?:因为|由于)[^我俺]{0,8}|但是|不过"),
            Pattern.compile("[你您]好|不好意思|[全一]家人?|是租[户客]|[和跟](?:老[伴公婆]|家人)|从.{1,8}$|[这那][边儿里套个]?|把|的"));

    /** In words without punctuation, the sender may follow the end of another sentence. */
    private static final Pattern SENDER = Pattern.compile("(?:^|[了啦声下])(?:[我俺咱]们?家?|本人|阿拉)$");

    private static final Pattern BEGINS_WITH_SENDER =
            Pattern.compile("[我俺]们?(?:[是在]|原来|[以之]前)|本人|跟你|说一|谢|感谢|[租合][期同约]|.{2,8}原因$");
    private static final Pattern DONE = Pattern.compile("[了啦咯喽哒已]|的$");
    private static final Pattern NOT_FOR_GOOD = Pattern.compile("[吗没][?？]?$|的话|这[几两]天|暂时|[卖搬退][走出]?不");
    private static final Pattern NEW_HOME = Pattern.compile("(?:[搬换改][到去进成回来]|新[地住]址|(?:现在?|还|^我?)住|^在)(.+)");
    private static final Pattern NO_FAULT = Pattern.compile("[卖退]掉|(?:停[水电气]){1,3}(?:的|通知)");
    private static final Pattern DOOR = Pattern.compile("[楼栋幢期号]|单元|对门|隔壁|[0-9]{3}");
    private static final Pattern NOTICES = Pattern.compile("通知(?!栏)|推送|[地住]址|[发的]消息|(?:别|不[用要]|[还老总]给我).{0,3}发(?!票)");

    /** How plainly the words say it. */
    public enum Evidence {
        NONE,
        /** They tell of a move to a place that the directory lacks: 我搬到上海了. */
        ELSEWHERE,
        /** They do not say who or what has left: 已经搬走了. */
        NO_SUBJECT,
        STATED
    }

    public Evidence evidence() {
        if (DELETE_ADDRESS.occursIn(said.text()) && MOVED_HOUSE.occursIn(said.text()) && !said.hasAddress()) {
            return Evidence.STATED;
        }
        if (!mentionsMove(said) || said.parts().stream().anyMatch(Departure::namesNewHome)) {
            return Evidence.NONE;
        }
        Evidence best = Evidence.NONE;
        boolean aboutSender = true;
        for (Clause part : said.parts()) {
            Evidence found = evidenceIn(part.text(), aboutSender);
            best = found.compareTo(best) > 0 ? found : best;
            aboutSender &= found != Evidence.NONE || namesNobodyElse(part);
        }
        return best == Evidence.ELSEWHERE && DOOR.matcher(said.text()).find() ? Evidence.NONE : best;
    }

    /** Returns the words that are about neither the move nor the notices, and are more than politeness. */
    public Optional<Clause> rest() {
        return said.parts().stream()
                .flatMap(Departure::cutAfterMove)
                .filter(part -> statesFault(part) || !isOnlyAboutMove(part))
                .reduce(Clause::and);
    }

    /** A clause without punctuation may run on into another matter: 我退租了押金一直不给退. */
    private static Stream<Clause> cutAfterMove(Clause part) {
        int end = part.text().indexOf('了') + 1;
        return mentionsMove(part) && end > 0
                ? Stream.of(part.text().substring(0, end), part.text().substring(end))
                        .filter(text -> text.length() > 1)
                        .map(part::read)
                : Stream.of(part);
    }

    private static boolean statesFault(Clause part) {
        return part.read(NO_FAULT.matcher(part.text()).replaceAll("")).statesFault();
    }

    private static boolean isOnlyAboutMove(Clause part) {
        return !part.isQuestion()
                && (isAboutNotices(part)
                        || evidenceIn(part.text(), true) != Evidence.NONE
                        || (namesNobodyElse(part) && part.problem().isEmpty()));
    }

    private static boolean isAboutNotices(Clause part) {
        return NOTICES.matcher(part.text()).find();
    }

    private static boolean mentionsMove(Clause words) {
        return MOVING.occursIn(words.text()) || LEAVING.stream().anyMatch(verb -> verb.occursIn(words.text()));
    }

    private static boolean namesNewHome(Clause part) {
        Matcher home = NEW_HOME.matcher(part.text());
        return home.find()
                && (DOOR.matcher(home.group(1)).find()
                        || (part.read(home.group(1)).hasAddress()
                                && !part.read(home.group(1)).place().places().isEmpty()));
    }

    private static Evidence evidenceIn(String clause, boolean aboutSender) {
        if (!DONE.matcher(clause).find() || NOT_FOR_GOOD.matcher(clause).find()) {
            return Evidence.NONE;
        }
        for (TextPattern verb : LEAVING) {
            if (isSaidOfSender(verb, clause, false)) {
                return Evidence.STATED;
            }
            if (isSaidOfSender(verb, clause, aboutSender)) {
                return clause.contains("搬") ? Evidence.NO_SUBJECT : Evidence.STATED;
            }
        }
        return isSaidOfSender(MOVING, clause, aboutSender) ? Evidence.ELSEWHERE : Evidence.NONE;
    }

    /** @param implied whether a clause without a subject is about the sender */
    private static boolean isSaidOfSender(TextPattern verb, String clause, boolean implied) {
        return verb.matcher(clause)
                .results()
                .map(found -> withoutFillers(clause.substring(0, found.start())))
                .anyMatch(subject ->
                        subject.isEmpty() ? implied : SENDER.matcher(subject).find());
    }

    private static boolean namesNobodyElse(Clause part) {
        return withoutFillers(part.letters()).isEmpty()
                || isAboutNotices(part)
                || BEGINS_WITH_SENDER.matcher(part.text()).lookingAt()
                || isSaidOfSender(MOVED_HOUSE, part.text(), true);
    }

    private static String withoutFillers(String text) {
        String rest = text;
        for (Pattern filler : FILLERS) {
            rest = filler.matcher(rest).replaceAll("");
        }
        return rest;
    }
}
