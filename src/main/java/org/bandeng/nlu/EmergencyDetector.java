package org.bandeng.nlu;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Danger to life in a message, learned from thousands of messages of people in danger and of others who use the same words for
 * what is over, feared, told of others or broken in the ordinary way. A missed one is the worst fault there is, a false alarm a
 * small one, so little is needed for an alarm.
 */
final class EmergencyDetector {

    private static final String EXAMPLES = "understanding/alarms.tsv";

    /** What is no danger, among the examples. */
    private static final String NONE = "-";

    static final String DANGER = "danger";

    /** From here on people on duty are called; chosen so that none of the dangers in several sets of messages is missed. */
    private static final double ENOUGH = 0.44;

    /** Below this the characters alone are sure that there is no danger. */
    private static final double NEAR = 0.05;

    /** A danger is told in about so many characters; the words around it must not drown them. */
    private static final int WINDOW = 12;

    /** What people say before they come to the point: 好的谢谢 着火了. It must not make a danger sound harmless. */
    private static final Pattern COURTESY = Pattern.compile(
            "(?<![^，,。.！!\\s])(?:好的?|行|嗯|你好|您好)?(?:谢谢你?们?|多谢|辛苦了?|麻烦(?:了|您了?)?|知道了|收到|师傅(?:已经)?来过?了|不用(?:来|修)了|算了|取消吧?|好的?)(?:[，,。.！!\\s]+|$)");

    /** Who writes, to whom, and that something is to be done: this is the same in every report. */
    private static final Pattern FORMALITIES = Pattern.compile(
            "我是[^，,。\\s]{0,10}?(?:业主|住户|租户|租客|居民|邻居)|(?:物业|管家|社区|师傅)?(?:[你您]好|在吗)|我?要?反映一?[个下](?:情况|问题|事)?|(?:麻烦|请)(?:尽快)?(?:处理|解决)一?下?|地址[是在：:][^，,。\\s]{0,20}[0-9元室楼栋](?![^，,。\\s])");

    /** From here on the characters alone are sure enough. */
    private static final double TELLING = 0.97;

    /** A clause alone must be so clear. */
    private static final double PLAIN = 0.93;

    /** How probable a danger is that only one clause tells of. */
    private static final double BY_ONE_CLAUSE = 0.7;

    private static final int SHORTEST_CLAUSE = 5;
    private static final Pattern SENTENCE_PART = Pattern.compile("[，,。！!？?；;\\s]+");
    private static final Pattern NOT_NOW = Pattern.compile("上次|上回|昨|去年|那天|后来|原来|结果|以为|万一|要是|如果|演[习练]|新闻|电视|没事|出来了|灭了");

    private static final int LONGEST_PIECE = 60;

    private static final int REMEMBERED = 2_000;

    private static final Pattern CLAUSE = Pattern.compile("(?<=[，,。！!？?；;\\n])");

    /** 没困人 and 里面没人 must not look like 困人 and 里面有人. */
    private static final Pattern NOBODY = Pattern.compile(
            "(?:没有?|无|未)(?:困|夹|伤|压|砸)(?:着|到|住)?人?|(?:里面|里头|里边)(?:也|都)?没有?人|没有?人(?:在)?(?:里面|里头|被困|受伤|困)|没有?困住");

    /** Two characters are too few to learn from: they must be an example. */
    private static final int SHORT = 3;

    private final Map<String, String> verbatim = new HashMap<>();
    private final CharacterModel danger = TrainedModels.shipped().named(DANGER);
    private final CharacterModel kinds;

    private final NearestExamples meanings;

    /** One message is looked at several times. */
    private final Cache<String, Danger> recent =
            Caffeine.newBuilder().maximumSize(REMEMBERED).build();

    /** @param examples messages by the danger that they speak of, {@code -}: none */
    private EmergencyDetector(Map<String, List<String>> examples) {
        examples.forEach((kind, sentences) -> sentences.stream()
                .map(EmergencyDetector::normalized)
                .filter(plain -> !kind.equals(NONE) || plain.length() < SHORT)
                .forEach(plain -> verbatim.put(plain, kind.equals(NONE) ? "" : kind)));
        kinds = TrainedModels.shipped().get(kinds(examples), true);
        meanings = new NearestExamples(byDanger(examples));
    }

    /** The examples by whether they speak of a danger. */
    static Map<String, List<String>> byDanger(Map<String, List<String>> examples) {
        return Map.of(
                DANGER,
                kinds(examples).values().stream().flatMap(List::stream).toList(),
                NONE,
                examples.getOrDefault(NONE, List.of()));
    }

    /** The examples of dangers, by danger. */
    static Map<String, List<String>> kinds(Map<String, List<String>> examples) {
        Map<String, List<String>> dangers = new TreeMap<>(examples);
        dangers.remove(NONE);
        return dangers;
    }

    /** Where it is tells nothing of how dangerous it is. */
    static String normalized(String words) {
        return NOBODY.matcher(PlainText.withoutAddress(words)).replaceAll("空");
    }

    /** Those that come with the program, one for all. */
    static EmergencyDetector shipped() {
        return Shipped.DETECTOR;
    }

    private static final class Shipped {
        static final EmergencyDetector DETECTOR = new EmergencyDetector(examples());
    }

    /** The shipped examples by danger. */
    static Map<String, List<String>> examples() {
        return LabelledSentences.read(EXAMPLES);
    }

    /**
     * A danger to life.
     *
     * @param kind {@code help}: a cry for help alone; empty: none
     * @param probability from 0 to 1
     */
    record Danger(String kind, double probability) {

        private static final Danger NONE = new Danger("", 0);
    }

    /** The danger that the words speak of as present. */
    Danger in(String words) {
        Danger whole = inWhole(words);
        String rest = COURTESY.matcher(
                        FORMALITIES.matcher(PersonalData.without(words)).replaceAll(""))
                .replaceAll("");
        Danger beside = rest.equals(words) || rest.isBlank() ? Danger.NONE : inWhole(rest);
        return beside.probability() > whole.probability() ? beside : whole;
    }

    private Danger inWhole(String words) {

        return pieces(words).stream()
                .map(piece -> recent.get(piece, this::inPiece))
                .filter(found -> !found.kind().isEmpty())
                .max(Comparator.comparingDouble(Danger::probability))
                .orElseGet(() -> inOneClause(words));
    }

    /** 电梯年检过期了，我被困住了，按钮也不灵: one clause is beyond doubt, and the others do not say that it is over or imagined. */
    private Danger inOneClause(String words) {
        if (NOT_NOW.matcher(words).find()) {
            return Danger.NONE;
        }
        return SENTENCE_PART
                .splitAsStream(words)
                .map(EmergencyDetector::normalized)
                .filter(clause -> clause.length() >= SHORT
                        && (verbatim.containsKey(clause)
                                || clause.length() >= SHORTEST_CLAUSE && byCharacters(clause) >= PLAIN))
                .map(clause -> recent.get(clause, this::inPiece))
                // 救命啊 opens many an ordinary complaint.
                .filter(found -> found.probability() >= PLAIN && !found.kind().equals("help"))
                .findFirst()
                .map(found -> new Danger(found.kind(), BY_ONE_CLAUSE))
                .orElse(Danger.NONE);
    }

    /** A long message piece by piece, as long as the examples are: one clause of danger would be lost among many others. */
    private static List<String> pieces(String words) {
        List<String> pieces = new ArrayList<>();
        StringBuilder piece = new StringBuilder();
        for (String clause : CLAUSE.split(words)) {
            if (piece.length() > 0 && piece.length() + clause.length() > LONGEST_PIECE) {
                pieces.add(normalized(piece.toString()));
                piece.setLength(0);
            }
            piece.append(clause);
        }
        pieces.add(normalized(piece.toString()));
        return pieces;
    }

    /** Three opinions count alike: the characters of the whole, those of its most dangerous window, and in doubt its meaning. */
    private Danger inPiece(String piece) {
        if (piece.length() < SHORT || verbatim.containsKey(piece)) {
            String kind = verbatim.getOrDefault(piece, "");
            return new Danger(kind, kind.isEmpty() ? 0 : 1);
        }
        String window = worstWindow(piece);
        double whole = byCharacters(piece);
        double worst = byCharacters(window);
        double probability = pooled(whole, worst);
        if (probability >= NEAR && probability <= TELLING) {
            probability = pooled(whole, worst, Math.max(byMeaning(piece), byMeaning(window)));
        }
        return probability >= ENOUGH ? new Danger(kind(piece, window), probability) : Danger.NONE;
    }

    private String worstWindow(String piece) {
        return IntStream.rangeClosed(0, piece.length() - WINDOW)
                .mapToObj(from -> piece.substring(from, from + WINDOW))
                .map(window -> Map.entry(window, byCharacters(window)))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(piece);
    }

    /** The model has no opinion about characters that it has never seen, and says one half. */
    private double byCharacters(String text) {
        double probability = danger.probabilities(text).getOrDefault(DANGER, 0.0);
        return probability == 0.5 ? 0 : probability;
    }

    private double byMeaning(String text) {
        return meanings.probabilities(text).getOrDefault(DANGER, 0.0);
    }

    /** The probability whose odds are the geometric mean of the opinions' odds. */
    private static double pooled(double... opinions) {
        double logOdds = Arrays.stream(opinions)
                .map(each -> Math.log(each / (1 - each)))
                .average()
                .orElseThrow();
        return 1 / (1 + Math.exp(-logOdds));
    }

    /** What the piece and its most dangerous window together speak of. */
    private String kind(String piece, String window) {
        Map<String, Double> whole = kinds.probabilities(piece);
        return kinds.probabilities(window).entrySet().stream()
                .max(Comparator.comparingDouble(each -> each.getValue() * whole.getOrDefault(each.getKey(), 0.0)))
                .map(Map.Entry::getKey)
                .orElse("");
    }
}
