package org.bandeng.nlu.danger;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.TextPattern;
import org.bandeng.nlu.LabelledSentences;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;

/**
 * Detects danger to life in a message. It is trained on thousands of messages: emergencies, and others that use the same words
 * for past, feared or second-hand events or ordinary faults. How high a score must be for an alarm, or for a question,
 * depends on the message's {@link Evidence}.
 */
public final class EmergencyDetector {

    private static final String EXAMPLES = "understanding/alarms.tsv";

    /** The label of examples that are not emergencies. */
    static final String NONE = "-";

    public static final String DANGER = "danger";

    /** Polite phrases, as in 好的谢谢 着火了. They must not lower the score. */
    private static final TextPattern COURTESY = TextPattern.compile(
            "(?<![^，,。.！!\\s])(?:好的?|行|嗯|你好|您好)?(?:谢谢你?们?|多谢|辛苦了?|麻烦(?:了|您了?)?|知道了|收到|师傅(?:已经)?来过?了|不用(?:来|修)了|算了|取消吧?|好的?)(?:[，,。.！!\\s]+|$)");

    /** Introductions, greetings and requests for action, which are the same in every report. */
    private static final TextPattern FORMALITIES = TextPattern.compile(
            "我是[^，,。\\s]{0,10}?(?:业主|住户|租户|租客|居民|邻居)|(?:物业|管家|社区|师傅)?(?:[你您]好|在吗)|我?要?反映一?[个下](?:情况|问题|事)?|(?:麻烦|请)(?:尽快)?(?:处理|解决)一?下?|地址[是在：:][^，,。\\s]{0,20}[0-9元室楼栋](?![^，,。\\s])");

    /** From this probability, a described danger raises the alarm. */
    private static final double DESCRIBED = 0.5;

    /** From this probability, the bot gives the number to call and asks. */
    private static final double PERHAPS_DESCRIBED = 0.38;

    /** Below this probability of a present danger, no hazard counts: the triage model finds one in any broken lift. */
    private static final double ORDINARY = 0.3;

    /** From this probability of a present danger, some suspicious words are enough. */
    private static final double PRESSING = 0.7;

    /** Matches a message that only says that a sign of danger is absent. Examples alone do not outweigh 煤气味. */
    private static final Pattern DENIAL =
            Pattern.compile("[也倒但是我]{0,2}没有?(?:闻[到见着]|看[到见])?(?:[煤燃]气味|天然气味|[焦糊烟]味|冒烟|明火|着火|漏气)儿?[啊呀的。！!]{0,2}");

    /** No piece of a long message is certain, because another piece may put it in the past. */
    private static final double MAX_FOR_A_PIECE = 0.995;

    /** Only below this probability of being a call for help may a long message overrule one of its pieces. */
    private static final double CLEARLY_A_LETTER = 0.25;

    /** 没困人 and 里面没人 must not look like 困人 and 里面有人. */
    private static final TextPattern NOBODY = TextPattern.compile(
            "(?:没有?|无|未)(?:困|夹|伤|压|砸)(?:着|到|住)?人?|(?:里面|里头|里边)(?:也|都)?没有?人|没有?人(?:在)?(?:里面|里头|被困|受伤|困)|没有?困住");

    /** Above the threshold for answers in a dialog, and below that for a second emergency. */
    private static final double BY_SIGN = 0.9;

    /** Enough for an alarm, but not where the words may only urge the repair that was just reported. */
    private static final double BARE_CRY = 0.6;

    /** The number of a ticket or a flat that only contains an emergency number: 1120 好的 calls no ambulance. */
    private static final TextPattern OTHER_NUMBER =
            TextPattern.compile("(?<![0-9])(?=[0-9]{0,3}(?:110|119|120))[0-9]{4,6}(?![0-9])");

    /** 120120 is one call said twice, and no other number. */
    private static final TextPattern REPEATED_CALL =
            TextPattern.compile("(?<![0-9])(110|119|120)(?:[\\p{P}\\s]*+\\1){1,5}(?![0-9])");

    private final DangerScorer scorer;
    private final LongMessageModel longMessages;
    private final MessageTimes messageTimes = new MessageTimes();
    private final ClauseTimes times = ClauseTimes.shipped();

    /** A full cache turns new entries away, so these last no longer than a call can wait. */
    private final Cache<String, Danger> ahead = Caffeine.newBuilder()
            .maximumSize(5_000)
            .expireAfterWrite(Duration.ofSeconds(5))
            .build();

    /** @param examples messages by emergency type; {@code -} means no emergency */
    private EmergencyDetector(Map<String, List<String>> examples) {
        scorer = new DangerScorer(examples);
        longMessages = new LongMessageModel(examples);
    }

    /** Groups the examples into emergencies and others. A long one that is no emergency counts piece by piece. */
    public static Map<String, List<String>> byDanger(Map<String, List<String>> examples) {
        return Map.of(
                DANGER,
                kinds(examples).values().stream().flatMap(List::stream).toList(),
                NONE,
                examples.getOrDefault(NONE, List.of()).stream()
                        .flatMap(words ->
                                LongMessageModel.isLong(words) ? DangerScorer.pieces(words).stream() : Stream.of(words))
                        .toList());
    }

    /** Returns only the emergency examples, by type. Long ones are left out, because most of their words are harmless. */
    public static Map<String, List<String>> kinds(Map<String, List<String>> examples) {
        Map<String, List<String>> dangers = new TreeMap<>(examples);
        dangers.remove(NONE);
        dangers.replaceAll((kind, messages) -> messages.stream()
                .filter(words -> !LongMessageModel.isLong(words))
                .toList());
        return dangers;
    }

    /** Removes addresses, which say nothing about danger, and replaces "nobody is trapped" phrases with a neutral character. */
    public static String normalized(String words) {
        return NOBODY.replaceAll(PlainText.withoutAddress(words), "空");
    }

    /** Returns the shared detector for the packaged examples. */
    public static EmergencyDetector shipped() {
        return Shipped.DETECTOR;
    }

    private static final class Shipped {
        static final EmergencyDetector DETECTOR = new EmergencyDetector(examples());
    }

    /** Reads the packaged examples, by emergency type. */
    public static Map<String, List<String>> examples() {
        return LabelledSentences.read(EXAMPLES);
    }

    /**
     * A detected emergency.
     *
     * @param kind the type; {@code help} for a bare cry for help, empty for no emergency
     * @param probability from 0 to 1
     */
    public record Danger(String kind, double probability) {

        public static final Danger NONE = new Danger("", 0);
    }

    /** Detects a current emergency in the text. */
    Danger detect(String words) {
        return detect(words, new TextAnalyses());
    }

    /** Detects an emergency in a message that waits for its turn, which then need not do so again. */
    public Danger detectAhead(String words) {
        TextAnalyses analyses = new TextAnalyses();
        ahead.put(words, score(words, analyses));
        return detect(words, analyses);
    }

    public Danger detect(String words, TextAnalyses analyses) {
        return analyses.once(this, words, () -> {
            Danger found = detectAtAnyTime(words, analyses);
            return found.kind().isEmpty() || isPresent(found, words, analyses) ? found : Danger.NONE;
        });
    }

    /**
     * Finds a sign of danger. A danger that is past, supposed, faintly described or too weak for an alarm is a doubtful sign, so that
     * the bot asks about it.
     */
    public Optional<DangerSigns.Sign> sign(String words, TextAnalyses analyses) {
        return plainSign(words, analyses)
                .or(() -> alarms(words, analyses) ? Optional.empty() : suspected(words, analyses));
    }

    /** The same without what is faintly described or too weak. */
    Optional<DangerSigns.Sign> plainSign(String words, TextAnalyses analyses) {
        String kind = detectAtAnyTime(words, analyses).kind();
        return kind.isEmpty() || !detect(words, analyses).kind().isEmpty()
                ? listedSign(words, analyses)
                : Optional.of(DangerSigns.doubtful(kind));
    }

    private Optional<DangerSigns.Sign> suspected(String words, TextAnalyses analyses) {
        String chinese = DangerScorer.FOREIGN_LETTERS.replaceAll(PlainText.withoutCodes(words), "");
        Danger scored = score(words, analyses);
        return Optional.of(scored.kind())
                .filter(kind -> scored.probability() >= Evidence.in(words).toAsk())
                .or(() -> described(chinese, PERHAPS_DESCRIBED, analyses).map(hazard -> named(hazard.kind(), words)))
                .map(DangerSigns::doubtful);
    }

    private static Optional<DangerSigns.Sign> listedSign(String words, TextAnalyses analyses) {
        return analyses.once(DangerSigns.class, words, () -> DangerSigns.in(words));
    }

    private boolean isPresent(Danger found, String words, TextAnalyses analyses) {
        String present = times.present(words, clause -> scorer.soundsLikeMishap(clause, analyses), analyses);
        // People announce self-harm as a supposition, and an earlier attempt is a warning: 如果我不在了.
        if (found.kind().equals("suicide")) {
            return PlainText.hasAny(words, "我俺他她") || alarms(present, analyses);
        }
        return alarms(present, analyses)
                && (!messageTimes.isPastOrSupposed(FORMALITIES.replaceAll(words, ""))
                        || statesDanger(present, analyses));
    }

    private boolean statesDanger(String words, TextAnalyses analyses) {
        return alarms(times.fromNowOn(words, analyses), analyses)
                || messageTimes.facts(FORMALITIES.replaceAll(words, "")).anyMatch(fact -> alarms(fact, analyses));
    }

    private boolean alarms(String words, TextAnalyses analyses) {
        return !detectAtAnyTime(words, analyses).kind().isEmpty();
    }

    private Danger detectAtAnyTime(String words, TextAnalyses analyses) {
        Danger scored = score(words, analyses);
        return isAlarm(scored, words) ? scored : Danger.NONE;
    }

    /** Returns the danger that the text most resembles, even if the score is too low for an alarm. */
    private Danger score(String words, TextAnalyses analyses) {
        return analyses.once(
                Danger.class,
                words,
                () -> Objects.requireNonNullElseGet(
                        ahead.getIfPresent(words), () -> detectBySignOrModel(words, analyses)));
    }

    private Danger detectBySignOrModel(String message, TextAnalyses analyses) {
        String words = OTHER_NUMBER.replaceAll(REPEATED_CALL.replaceAll(PlainText.withoutCodes(message), "$1"), "");
        Danger found = inContext(detectInMessage(words, analyses), words, analyses);
        String kind = named(Confinement.corrected(found.kind(), words), words);
        Danger model = kind.isEmpty() ? Danger.NONE : new Danger(kind, found.probability());
        return listedSign(message, analyses)
                .filter(sign -> !sign.doubtful() && model.probability() < BY_SIGN)
                .map(sign -> new Danger(isAlarm(model, words) ? model.kind() : sign.kind(), BY_SIGN))
                .orElse(model);
    }

    private static boolean isAlarm(Danger scored, String words) {
        return !scored.kind().isEmpty()
                && scored.probability() >= Evidence.in(words).toAlarm();
    }

    /** The helpline hurts somebody who only wrote 我就下来, so a guess of self-harm needs words for it. */
    private static String named(String kind, String words) {
        return kind.equals(Hazard.SELF_HARM.kind()) && !CardEvidence.in(words).contains(CardEvidence.SELF_HARM)
                ? Hazard.GENERAL.kind()
                : kind;
    }

    /** Weighs what a piece of a long message says against the message as a whole. Even a letter may say what is happening now. */
    private Danger inContext(Danger found, String words, TextAnalyses analyses) {
        if (found.kind().isEmpty() || !LongMessageModel.isLong(words)) {
            return found;
        }
        double style = longMessages.byStyle(words);
        double ending = longMessages.byEnding(words);
        boolean letter = DangerScorer.pooled(style, ending) < CLEARLY_A_LETTER
                && DangerScorer.pooled(Math.min(found.probability(), MAX_FOR_A_PIECE), style, ending)
                        < Evidence.HAZARD_NAMED.toAlarm();
        return letter ? scorer.detectInText(times.expresslyNow(words, analyses), analyses) : found;
    }

    private Danger detectInMessage(String words, TextAnalyses analyses) {
        if (DENIAL.matcher(words).matches()) {
            return Danger.NONE;
        }
        if (HazardWords.isBareCry(words)) {
            return new Danger(Hazard.GENERAL.kind(), BARE_CRY);
        }
        Danger whole = scorer.detectInText(words, analyses);
        String rest = COURTESY.replaceAll(FORMALITIES.replaceAll(analyses.withoutPersonalData(words), ""), "");
        Danger beside = rest.equals(words) || rest.isBlank() ? Danger.NONE : scorer.detectInText(rest, analyses);
        Danger found = beside.probability() > whole.probability() ? beside : whole;
        Danger overlooked = found.probability() < Evidence.HAZARD_NAMED.toAlarm()
                ? overlooked(DangerScorer.FOREIGN_LETTERS.replaceAll(rest, ""), analyses)
                : Danger.NONE;
        return overlooked.kind().isEmpty() ? found : overlooked;
    }

    private Danger overlooked(String words, TextAnalyses analyses) {
        return described(words, DESCRIBED, analyses)
                .map(hazard -> new Danger(hazard.kind(), Evidence.HAZARD_NAMED.toAlarm()))
                .orElseGet(() -> messageTimes.presentDanger(words, analyses) >= PRESSING
                        ? scorer.suspiciousWindow(words, analyses)
                        : Danger.NONE);
    }

    /** Finds a danger that is told in everyday words or amid a complaint. The manner of a caller and the likeliest hazard weigh equally. */
    private Optional<Hazard> described(String words, double threshold, TextAnalyses analyses) {
        double present = messageTimes.presentDanger(words, analyses);
        if (present < ORDINARY) {
            return Optional.empty();
        }
        Map<String, Double> findings = TriageModel.findings(words, analyses);
        ToDoubleFunction<Hazard> probability = hazard -> findings.getOrDefault(hazard.code(), 0.0);
        return Stream.of(Hazard.values())
                .max(Comparator.comparingDouble(probability))
                .filter(hazard -> DangerScorer.pooled(present, probability.applyAsDouble(hazard)) >= threshold);
    }
}
