package org.bandeng.dialog;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.ReplyPart.Kind;

/**
 * Turns the parts that handlers and scripts have returned into one reply. It has the order of {@link Kind}, asks at most one
 * question, and says nothing twice. It never cuts a fact to keep the length.
 */
public record ReplyComposer(NotificationTexts texts, PushRights rights) {

    /** The characters that an older resident reads at a glance. Links do not count. */
    public static final int ORDINARY_LENGTH = 120;

    private static final Pattern LINK = Pattern.compile("<a [^<>]{1,2000}>[^<>]{0,100}</a>");

    /** Returns a composer for a sender who has just been told about the two days. */
    public ReplyComposer withoutTwoDays() {
        return rights == PushRights.FOR_TWO_DAYS ? new ReplyComposer(texts, PushRights.ANY_TIME) : this;
    }

    /** Returns the lines of the reply. Each has the kind of the part that it begins with. */
    public List<ReplyPart> compose(List<ReplyPart> parts) {
        List<ReplyPart> ordered = inOrder(rights.fit(withOneQuestion(parts), texts));
        if (ordered.stream().anyMatch(part -> part.is(Kind.DANGER))) {
            // A frightened reader needs each sentence to stand by itself.
            return lines(RepeatedClauses.removeFrom(ordered).stream()
                    .filter(part -> !part.is(Kind.HINT) && !part.is(Kind.LINKS))
                    .toList());
        }
        List<ReplyPart> statements = RepeatedClauses.removeFrom(ordered).stream()
                .map(TicketMentions::withSubject)
                .toList();
        List<ReplyPart> kept = new ArrayList<>(TicketMentions.shareReceipts(statements));
        while (length(named(kept)) > ORDINARY_LENGTH && last(Kind.HINT, kept) >= 0) {
            kept.remove(last(Kind.HINT, kept));
        }
        return named(kept);
    }

    /** Joins parts into the text of one message; empty if they say nothing. */
    public static String join(List<ReplyPart> parts) {
        String all = inOrder(parts).stream().map(ReplyPart::text).collect(Collectors.joining("\n"));
        return all.isBlank() ? "" : all;
    }

    /** Sorts by kind. Parts of one kind stay as they came up. */
    public static List<ReplyPart> inOrder(List<ReplyPart> parts) {
        return parts.stream().sorted(Comparator.comparing(ReplyPart::kind)).toList();
    }

    /** Returns the number of characters without the links. */
    public static int length(List<ReplyPart> lines) {
        String text = join(lines.stream().filter(line -> !line.is(Kind.LINKS)).toList());
        String words = LINK.matcher(text).replaceAll("");
        return words.codePointCount(0, words.length());
    }

    /** The last question is the one whose answer the conversation waits for. */
    private static List<ReplyPart> withOneQuestion(List<ReplyPart> parts) {
        int question = last(Kind.QUESTION, parts);
        int leadIn = question;
        while (leadIn > 0 && parts.get(leadIn - 1).is(Kind.LEAD_IN)) {
            leadIn--;
        }
        List<ReplyPart> kept = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            boolean stays = switch (parts.get(i).kind()) {
                case LEAD_IN, QUESTION -> i >= leadIn && i <= question;
                case LINKS -> i == last(Kind.LINKS, parts);
                default -> true;
            };
            if (stays) {
                kept.add(parts.get(i));
            }
        }
        return kept;
    }

    private List<ReplyPart> named(List<ReplyPart> parts) {
        return lines(TicketMentions.nameOnce(parts, texts));
    }

    /** A promise ends the sentence of its receipt, and a hint follows on the same line. */
    private static List<ReplyPart> lines(List<ReplyPart> parts) {
        List<ReplyPart> lines = new ArrayList<>();
        for (ReplyPart part : parts) {
            ReplyPart before = lines.isEmpty() ? null : lines.get(lines.size() - 1);
            if (before == null
                    || !(part.is(Kind.PROMISE) || part.is(Kind.HINT))
                    || !before.text().endsWith("。")) {
                lines.add(part);
            } else {
                String line = before.text();
                String start = part.is(Kind.PROMISE) ? line.substring(0, line.length() - 1) + "，" : line;
                lines.set(lines.size() - 1, before.kind().of(start + part.text()));
            }
        }
        return lines;
    }

    private static int last(Kind kind, List<ReplyPart> parts) {
        return parts.stream().map(ReplyPart::kind).toList().lastIndexOf(kind);
    }
}
