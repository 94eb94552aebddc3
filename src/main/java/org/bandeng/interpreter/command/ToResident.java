package org.bandeng.interpreter.command;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.nlu.privacy.IdentifyingText;

/** Reads whether a colleague's words are for the resident, as the plain 告诉住户… says. */
public final class ToResident {

    /** 告诉住户了 and 跟住户说过 only report a talk. */
    private static final Pattern OPENING = Pattern.compile(
            "(?:编号)?\\s?([0-9]{4,9})?[\\s,，]{0,3}(?:请|麻烦)?(?:帮我)?(?:(?:告诉|转告|问问|问(?=一?下))(?:一?下)?(?:住户|居民|业主)|跟(?:住户|居民|业主)说(?=一[下声]|[\\s:：,，]))(?:一[下声])?+(?![了过的啦])[\\s:：,，]{0,3}+(.+)",
            Pattern.DOTALL);

    private static final Pattern PRICE = Pattern.compile("[0-9十百千][一二两三四五六七八九]?[元块]|[费收要][0-9]{2}");

    private static final Pattern SECRET = Pattern.compile("(?:别|不要|甭)(?:[跟和对给].{1,3}[说讲提]|告诉|说是|让.{1,3}知道)");

    private static final Pattern THIRD_PERSON = Pattern.compile("(?<!其)[他她]|[这那][家户人]|人家|老[太头]|[住业][户主]|居民");

    private ToResident() {}

    /** Returns whether the words ask the reader to keep something to themselves. */
    public static boolean asksForSecrecy(String text) {
        return SECRET.matcher(text).find();
    }

    /** Returns whether the words may be about the resident. An answer to them says 您, or names nobody. */
    public static boolean speaksOfThem(String text) {
        return THIRD_PERSON.matcher(text).find();
    }

    /** Returns whether the words tell of neither the resident nor a neighbour. */
    public static boolean isImpersonal(String words) {
        return !speaksOfThem(words)
                && IdentifyingText.find(words).isEmpty()
                && !NeighbourComplaint.pointsAtNeighbour(words);
    }

    /** Returns the number that stands before that opening. */
    public static Optional<String> numberOf(String text) {
        return Optional.of(OPENING.matcher(text)).filter(Matcher::matches).map(found -> found.group(1));
    }

    /** Returns the words after that opening; empty if the text has none. */
    public static Optional<String> wordsOf(String text) {
        return afterOpening(text).or(() -> withPrice(Clauses.itemized(text)));
    }

    private static Optional<String> afterOpening(String text) {
        return Optional.of(OPENING.matcher(text)).filter(Matcher::matches).map(found -> found.group(2));
    }

    /** A price often comes before the opening: 材料费80，问问住户同不同意. Any other clause may be an aside, and stays out. */
    private static Optional<String> withPrice(List<String> clauses) {
        int last = clauses.size() - 1;
        return last < 1 || !PRICE.matcher(clauses.get(last - 1)).find() || !isImpersonal(clauses.get(last - 1))
                ? Optional.empty()
                : afterOpening(clauses.get(last)).map(question -> clauses.get(last - 1) + "，" + question);
    }
}
