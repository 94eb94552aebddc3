package org.bandeng.conversation.emergency;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyComposer;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.ReplyPart.Kind;
import org.bandeng.dialog.Template;

/**
 * Joins a card's advice with what the turn has said. An office's own words in an emergency script are said once, and never cut.
 *
 * @param newCard whether the advice opens with a card that the sender has not had yet
 */
record CardReply(CardAdvice advice, boolean newCard, TurnResult result, NotificationTexts texts) {

    /** The characters of a later reply that has no new advice. */
    private static final int LONGEST = 100;

    private static final String NIGHT_PHONE = "office.night_phone";

    /** Keeps all that the turn has said, for a first reply or another matter. */
    TurnResult whole() {
        return with(Stream.concat(advice.lines().stream().map(Kind.DANGER::of), rest())
                .toList());
    }

    /** Keeps the advice, the question and the state. Parts are added in the order of their worth, while they fit. */
    TurnResult brief() {
        List<ReplyPart> parts = new ArrayList<>(List.of(Kind.DANGER.of(advice.opening())));
        question().ifPresent(parts::add);
        boolean unlimited = newCard || advice.further().stream().anyMatch(this::isNew);
        Predicate<ReplyPart> fits = part -> unlimited || fits(parts, part);
        boolean hasPhone = isNew(NIGHT_PHONE) && addFirst(parts, statesWith(NIGHT_PHONE), fits);
        // The sender must be able to check where help is now sent, so a question does not crowd the place out.
        boolean hasPlace = addFirst(
                parts,
                statesWith("place").filter(part -> !parts.contains(part)),
                fits.or(part -> question().isPresent()));
        if (advice.further().isEmpty()) {
            addFirst(parts, asAdvice(advice.reminder()), fits);
        }
        for (String further : advice.further()) {
            addFirst(
                    parts,
                    Stream.of(further, advice.reminder()).flatMap(CardReply::asAdvice),
                    fits.and(part -> !repeats(parts, part)));
        }
        if (!hasPhone && !hasPlace) {
            addFirst(parts, states(), part -> newCard || ReplyComposer.length(parts) > LONGEST || fits(parts, part));
        }
        addFirst(parts, asAdvice(advice.hint()), part -> fits(parts, part));
        rest().filter(part -> part.is(Kind.DANGER)).forEach(parts::add);
        return with(parts);
    }

    /** Adds the first candidate that fits, and returns whether there was one. */
    private static boolean addFirst(List<ReplyPart> parts, Stream<ReplyPart> candidates, Predicate<ReplyPart> fits) {
        Optional<ReplyPart> first = candidates.filter(fits).findFirst();
        first.ifPresent(parts::add);
        return first.isPresent();
    }

    private static boolean repeats(List<ReplyPart> parts, ReplyPart further) {
        return parts.stream()
                .anyMatch(part ->
                        part.text().contains(further.text()) || further.text().contains(part.text()));
    }

    private static Stream<ReplyPart> asAdvice(String text) {
        return text.isEmpty() ? Stream.empty() : Stream.of(Kind.DANGER.of(text));
    }

    private Stream<ReplyPart> statesWith(String blank) {
        return states().filter(part -> part.wording().names().contains(blank));
    }

    private Stream<ReplyPart> states() {
        return rest().filter(part -> part.is(Kind.RECEIPT) || part.is(Kind.ANSWER))
                .filter(part -> !CardText.namesNumber(part.wording().text()));
    }

    /** A second try at the place explains too much for somebody in danger. */
    private Optional<ReplyPart> question() {
        DialogFrame top = result.after().dialogState().top();
        boolean retry = result.after().confirmation() == null
                && top != null
                && top.answers().containsKey("alarm")
                && top.tries() > 0
                && top.offered().isEmpty();
        return rest().filter(part -> part.is(Kind.QUESTION))
                .reduce((earlier, later) -> later)
                .map(asked -> retry
                        ? texts.part(Kind.QUESTION, "emergency-where", Map.of())
                        : withoutOpening("ask-again", asked));
    }

    private Stream<ReplyPart> rest() {
        String ofCard = String.join("", advice.lines());
        // Another matter's advice could send the sender back in, to turn off a tap.
        return result.without(Kind.ADVICE).parts().stream()
                .map(part -> withoutOpening("emergency-no-consent", part))
                .filter(part -> !part.is(Kind.DANGER)
                        || (isNew(part.text()) && !ofCard.contains(part.text()) && !isWithheld(part)));
    }

    /** An office's own first aid must not send anybody past a knife either. Its words about the ticket have a blank. */
    private boolean isWithheld(ReplyPart part) {
        return advice.withheld() && part.wording().names().isEmpty();
    }

    private ReplyPart withoutOpening(String notice, ReplyPart part) {
        String opening = texts.render(notice, Map.of());
        String wording = part.wording().text();
        return wording.startsWith(opening)
                ? new ReplyPart(part.kind(), new Template(wording.substring(opening.length())), part.values())
                : part;
    }

    private static boolean fits(List<ReplyPart> parts, ReplyPart further) {
        return ReplyComposer.length(
                        Stream.concat(parts.stream(), Stream.of(further)).toList())
                <= LONGEST;
    }

    private boolean isNew(String text) {
        StoredConversation.Emergency open = result.after().emergency();
        return open == null || !open.said().containsAll(sentences(text).toList());
    }

    private TurnResult with(List<ReplyPart> parts) {
        StoredConversation.Emergency open = result.after().emergency();
        if (open == null) {
            return result.withParts(parts);
        }
        Stream<Integer> given = parts.stream().flatMap(CardReply::toRemember).flatMap(CardReply::sentences);
        List<Integer> said =
                Stream.concat(open.said().stream(), given).distinct().toList();
        return result.withParts(parts).withState(result.after().withEmergency(open.withSaid(said)));
    }

    /** The night telephone counts as given in any wording. */
    private static Stream<String> toRemember(ReplyPart part) {
        return part.is(Kind.DANGER)
                ? Stream.of(part.text())
                : part.wording().names().stream().filter(NIGHT_PHONE::equals);
    }

    private static Stream<Integer> sentences(String text) {
        return CardText.sentences(text).map(String::hashCode);
    }
}
