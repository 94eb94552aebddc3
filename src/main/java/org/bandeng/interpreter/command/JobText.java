package org.bandeng.interpreter.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.chinese.Amount;
import org.bandeng.chinese.Amounts;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.JobAsides;
import org.bandeng.nlu.JobNews;

/**
 * What a repairer has written about one job.
 *
 * @param isName whether digits are the number of the job or of its place, and so no amount
 */
public record JobText(String text, Predicate<String> isName) {

    /** A longer clause may hide a remark that no pause sets off. */
    private static final int LONGEST_PUBLIC = 18;
    /** A lost clause costs less than a leaked one. */
    private static final double MAYBE_ASIDE = 0.35;
    /** He has said that the words are for the resident. */
    private static final double LIKELY_ASIDE = 0.6;
    /** A wrong doubt only turns a yes into a tap. */
    private static final double MAYBE_UNFINISHED = 0.3;

    /** A bare finding, such as 锁芯锈死了, stays below this. */
    private static final double MAYBE_DONE = 0.2;

    private static final Pattern ADDRESSED = Pattern.compile("[让叫](?:[他她]们?|住户|业主|居民)|^[他她](?=自己(?:找|联系)(?![的过了]))");
    /** 1,200 would be cut into two clauses. */
    private static final Pattern THOUSANDS = Pattern.compile("(?<![0-9])[0-9]{1,2}[,，][0-9]{3}");
    /** What a guess needs that replaces a visit, or records money with one tap. */
    private static final double SURE = 0.85;
    /** What a clause may score that follows a hidden one. */
    private static final double HARDLY_ASIDE = 0.08;

    /** An answer that is this likely an aside needs a tap. The limit is low, because a needless tap costs little. */
    private static final double FAINTLY_ASIDE = 0.15;

    private static final Pattern LEADING_NUMBER = Pattern.compile("^([0-9]{3,9})(?:室|那家|那个|家|的)?(?![0-9元块.])");

    public static JobText about(String number, String place, String text) {
        List<String> names = List.of((number + " " + place).split("[^0-9]+"));
        // A building's number is followed by its unit, and 10 may well be a price.
        return new JobText(text, digits -> digits.length() > 2 && names.contains(digits));
    }

    /** Reads words that may be about any of these jobs. */
    public static JobText among(List<KnownTicket> jobs, String text) {
        return about(
                "", jobs.stream().map(job -> job.number() + " " + job.place()).collect(Collectors.joining(" ")), text);
    }

    public JobNews news() {
        return JobNews.in(text);
    }

    public boolean isSurely(JobNews news) {
        return JobNews.probability(text, news) >= SURE;
    }

    public boolean pointsAtNeighbour() {
        return NeighbourComplaint.pointsAtNeighbour(text);
    }

    public boolean hasAmount() {
        return Amounts.occurIn(text, isName);
    }

    public boolean isBareAmount() {
        return Amounts.isBare(text);
    }

    /** Unlike 要120 and 120块, a mere 120 has no word that tells what it is. */
    public boolean isAmountInDigitsOnly() {
        return isBareAmount() && text.chars().noneMatch(Character::isLetter);
    }

    /** Returns the one amount that stands in no aside, as a purchase price would. In doubt, he is asked for it. */
    public Optional<Amount> amount() {
        return THOUSANDS.matcher(text).find()
                ? Optional.empty()
                : Amounts.in(
                        join(clauses()
                                .filter(clause ->
                                        Amounts.isBare(clause) || JobAsides.probability(clause) < MAYBE_ASIDE)),
                        isName);
    }

    /** Returns what he surely says that he has been paid, so that one tap may record it with the result. */
    public Optional<Amount> paid() {
        return Amounts.in(text, isName).filter(_ -> JobNews.probability(text, JobNews.PAID, JobNews.DONE_PAID) >= SURE);
    }

    /** Returns whether the words name a sum that cannot be a room, or say that nothing was paid. */
    public boolean isAboutMoney() {
        return news() == JobNews.UNPAID || Amounts.occurIn(text, number -> number.matches("[0-9]{3,}"));
    }

    /** Returns whether he should be asked about a payment. */
    public boolean mayBePaid() {
        return news() == JobNews.PAID || news() == JobNews.DONE_PAID;
    }

    /** Returns whether a bare yes must not close the job, because the words hold an amount or work that remains. */
    public boolean needsChoice() {
        return hasAmount() || mayBeUnfinished();
    }

    /** Returns whether the words may say that all the work is done. */
    public boolean mayBeDone() {
        return JobNews.probability(text, JobNews.DONE, JobNews.DONE_PAID) >= MAYBE_DONE;
    }

    public boolean mayBeUnfinished() {
        return JobNews.probability(
                        text, JobNews.UNFINISHED, JobNews.QUOTE, JobNews.PARTS, JobNews.CONTRACTOR, JobNews.LONG)
                >= MAYBE_UNFINISHED;
    }

    /** Returns his sentence as a result or a reason: without asides, and without what he says about people. May be empty. */
    public String forResident() {
        return ToResident.asksForSecrecy(text)
                ? ""
                : join(withoutAsides(clauses().toList()).stream());
    }

    /** Returns his sentence as a result. A sum that is not recorded with it is shop talk, as in 25块没给, and is left out. May be empty. */
    public String asResult() {
        if (paid().isPresent() || !hasAmount()) {
            return forResident();
        }
        String rest = join(Clauses.of(forResident()).stream().filter(clause -> !Amounts.occurIn(clause, isName)));
        return !rest.isEmpty() && new JobText(rest, isName).mayBeDone() ? rest : "";
    }

    /** Gossip goes on without its subject, as in 他们正闹离婚，吵得可凶. So after a hidden clause, only a plainly harmless one is kept. */
    private List<String> withoutAsides(List<String> clauses) {
        List<String> kept = new ArrayList<>();
        boolean afterHidden = false;
        for (String clause : clauses) {
            if (isPublic(clause) && (!afterHidden || isPlainlyHarmless(clause))) {
                kept.add(clause);
            } else {
                afterHidden = true;
            }
        }
        return kept;
    }

    private static boolean isPlainlyHarmless(String clause) {
        return Amounts.isBare(clause) || JobAsides.probability(clause) < HARDLY_ASIDE;
    }

    private boolean isPublic(String clause) {
        return clause.length() <= LONGEST_PUBLIC
                && !clause.contains("@")
                && (Amounts.isBare(clause) || ToResident.isImpersonal(withoutAmount(clause)))
                && JobAsides.probability(clause) < MAYBE_ASIDE;
    }

    /** 收了260 would read as a neighbour's door. */
    private String withoutAmount(String clause) {
        return Amounts.in(clause, isName)
                .filter(_ ->
                        JobNews.probability(text, JobNews.QUOTE, JobNews.PAID, JobNews.DONE_PAID) >= MAYBE_UNFINISHED)
                .map(amount -> clause.replace(amount.toString(), ""))
                .orElse(clause);
    }

    /** Returns whether the words are so unlike shop talk that they may answer the resident without a tap. */
    public boolean isPlainAnswer() {
        return !text.contains("@") && (Amounts.isBare(text) || JobAsides.probability(text) < FAINTLY_ASIDE);
    }

    /** Returns the words that he asks to pass on: all but the plain asides and what may continue them. May be empty. */
    public String asMessage() {
        List<String> all = Clauses.of(text);
        int harmless = (int) all.stream()
                .takeWhile(clause -> !clause.contains("@") && JobAsides.probability(clause) < LIKELY_ASIDE)
                .count();
        List<String> kept = Stream.concat(
                        all.stream().limit(harmless),
                        all.stream()
                                .skip(harmless)
                                .filter(clause -> !clause.contains("@") && isPlainlyHarmless(clause)))
                .toList();
        if (ToResident.asksForSecrecy(text)) {
            return "";
        }
        return kept.size() == all.size() ? text : join(kept.stream());
    }

    /** Returns whom the resident should turn to. Such words speak of the resident, but must not tell of anybody else. May be empty. */
    public String asAdvice() {
        return ToResident.asksForSecrecy(text)
                ? ""
                : join(withoutAsides(clauses()
                                .filter(clause -> !YesNo.isNo(clause))
                                .map(clause -> ADDRESSED.matcher(clause).replaceFirst("请您"))
                                .toList())
                        .stream());
    }

    /** The job's own number only tells the bot which one he means. */
    private Stream<String> clauses() {
        return Clauses.of(text).stream()
                .map(clause -> LEADING_NUMBER
                        .matcher(clause)
                        .replaceFirst(found -> isName.test(found.group(1)) ? "" : "$0")
                        .strip())
                .filter(clause -> !clause.isEmpty());
    }

    private static String join(Stream<String> clauses) {
        return clauses.collect(Collectors.joining("，"));
    }
}
