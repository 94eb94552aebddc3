package org.bandeng.interpreter;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Markup;
import org.bandeng.chinese.MessageText;
import org.bandeng.community.Place;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogEngine;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Scripts;
import org.bandeng.nlu.NameMask;
import org.bandeng.nlu.PlainText;
import org.bandeng.nlu.TextAnalyses;
import org.bandeng.nlu.Understanding;
import org.bandeng.nlu.danger.AdviceTopics;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.danger.DangerSigns;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.HazardWords;
import org.bandeng.nlu.danger.Triage;
import org.bandeng.nlu.place.ListMarks;
import org.jspecify.annotations.Nullable;

/** A resident's text with its analysis, which is computed once and only if it is needed. The directory's names are masked in it. */
public final class Message {

    private final MessageReader reader;
    private final String text;
    private final String unmarked;
    private final String tap;
    private final boolean placeholder;
    private final @Nullable Place context;
    private final Map<String, Input.Words> parts = new HashMap<>();

    private String sentence;

    private Message(MessageReader reader, String written, String tap, @Nullable Place context) {
        this.reader = reader;
        // Normalizing comes first, because it can make a tag of other text.
        this.text = reader.mask(Markup.strip(MessageText.normalize(written)).strip());
        this.unmarked = ListMarks.blankOut(text);
        this.placeholder = MessageText.hasPlaceholder(written);
        this.sentence = text;
        this.tap = tap;
        this.context = context;
    }

    /** Reads a message. A place that the open dialog already knows is the context for a partial one such as 2单元. */
    public static Message read(
            MessageReader reader, String written, String tap, Scripts scripts, ConversationState dialog) {
        MessageReader ofTurn = reader.forOneTurn();
        Place known = reader.placeWithId(DialogEngine.contextPlaceId(scripts, dialog));
        DialogFrame open = dialog.top();
        // The estate may come first, as a message of its own.
        return new Message(
                ofTurn,
                written,
                tap,
                known == null && open != null
                        ? ofTurn.estateNamedIn(open.opening().text())
                        : known);
    }

    /** Lets the danger detector read the text together with the fragment before it, if there is one. */
    public Message continuing(Situation situation) {
        sentence = !tap.isEmpty()
                ? text
                : isEnglish()
                        ? Fragments.joinedInEnglish(situation, text)
                        : Fragments.joined(situation, text, reader.understanding());
        return this;
    }

    /** Returns the text that the danger detector has read. */
    public String sentence() {
        return sentence;
    }

    /** Returns the normalized text, with the names masked. */
    public String text() {
        return text;
    }

    /** Returns the normalized text with its names. */
    public String written() {
        return unmasked(text);
    }

    /** Returns the words without their addresses, numbers and punctuation, which leaves what a report is about. */
    public String withoutAddress() {
        return unmasked(analyses()
                        .withoutAddress(Clauses.itemized(text).stream()
                                .filter(clause ->
                                        analyses().personalData(clause).isEmpty())
                                .collect(Collectors.joining("，"))))
                .replaceFirst("^(?:的|我家)", "");
    }

    /** Returns a text, a command or a decision with the names put back. */
    public <T> T unmasked(T masked) {
        NameMask names = analyses().names();
        return names.isEmpty() ? masked : RecordTexts.change(masked, names::unmask);
    }

    /** Returns the id of the tapped choice; empty if the text was typed. */
    public String tap() {
        return tap;
    }

    /** Returns whether it is only a friendly emoticon or the like, which needs no more than a nod. */
    public boolean isGesture() {
        return !placeholder
                && written()
                        .codePoints()
                        .noneMatch(sign -> Character.isLetterOrDigit(sign) || "?？👎".indexOf(sign) >= 0);
    }

    /** Returns whether it is in a language which no model here can read. */
    public boolean isForeign() {
        return !isEnglish() && PlainText.isForeign(text);
    }

    /** Returns whether words of this turn say that something leaks, is blocked, is broken or the like. */
    public boolean statesFault(String words) {
        return analyses()
                .once(
                        AnswerPatterns.class,
                        words,
                        () -> AnswerPatterns.describesProblem(analyses().gloss(words)));
    }

    /** Returns whether the turn is in English. */
    public boolean isEnglish() {
        return analyses().isEnglish();
    }

    public boolean mayTellOfHarm() {
        return isEnglish() ? mayTellOfHarm(EnglishSigns.withoutAllClear(text)) : DangerSigns.mayTellOfHarm(text);
    }

    private boolean mayTellOfHarm(String english) {
        return DangerSigns.mayTellOfHarm(analyses().gloss(english)) || EnglishSigns.isMentionedIn(english);
    }

    public MessageReader reader() {
        return reader;
    }

    public Understanding understanding() {
        return reader.understanding();
    }

    /** Returns what the turn has found out about this text and others. */
    public TextAnalyses analyses() {
        return reader.understanding().analyses();
    }

    /** Returns the whole text with its place and time. */
    public Input.Words words() {
        return words(text);
    }

    public PlaceMatch place() {
        return words().place();
    }

    /** Reads the place that replaces a ticket's. What the words leave out stays: the building, the unit, the floor or the flat. */
    public PlaceMatch correctedPlace(String words, KnownTicket ticket) {
        return KnownPlace.of(reader, ticket).correctedBy(forPlaces(words));
    }

    /** Returns a part as the readers of places need it. A translation would drop a masked name. */
    public String forPlaces(String part) {
        return isEnglish() ? analyses().gloss(unmasked(part)) : part;
    }

    /** Returns a part of the text with its place and time. */
    public Input.Words words(String part) {
        return parts.computeIfAbsent(
                part,
                key -> key.equals(text)
                        ? reader.words(key, tap, context)
                        : reader.words(
                                        withoutListMarks(key),
                                        "",
                                        context == null ? reader.estateNamedIn(text) : context)
                                .withText(key));
    }

    /** Only the whole message shows that the 2 in 2、5号楼 is the mark of a second point. */
    private String withoutListMarks(String part) {
        int at = text.indexOf(part);
        return at < 0 ? part : unmarked.substring(at, at + part.length());
    }

    /** Returns the kind of danger that the detector has found; empty if there is none. */
    public String alarm() {
        return reader.understanding().detectEmergency(sentence, 0);
    }

    /** Returns whether it makes a danger of an earlier report that has no sign of one by itself. */
    public boolean alarmsAfter(String report) {
        return !understanding().detectEmergency(report + "，" + text, 0).isEmpty()
                && understanding().detectEmergency(report, 0).isEmpty()
                && analyses().dangerSign(report).isEmpty();
    }

    public double alarmProbability() {
        return reader.understanding().emergencyProbability(sentence);
    }

    public Optional<DangerSigns.Sign> dangerSign() {
        return analyses().dangerSign(sentence);
    }

    /** Returns the kinds of emergency that it names or resembles; the general one if there is no other. */
    public Set<String> hazards() {
        Set<String> kinds = new HashSet<>(HazardWords.kindsIn(text));
        dangerSign().map(DangerSigns.Sign::kind).ifPresent(kinds::add);
        return kinds.isEmpty() ? Set.of(Hazard.GENERAL.kind()) : kinds;
    }

    /** Returns what is known of an emergency once this message is added. */
    public Triage after(Triage known) {
        return known.after(text, analyses());
    }

    /** Returns what the sender needs advice on in this emergency; empty if the general advice is enough. */
    public String need(Triage triage) {
        return AdviceTopics.of(triage, text);
    }

    public boolean deniesAlarm() {
        return AlarmDenial.isIn(text, analyses());
    }

    /** Returns the one ticket whose number it names. A room can have the same number. */
    public Optional<KnownTicket> namedTicket(Situation situation) {
        List<KnownTicket> named = situation.reported().stream()
                .filter(ticket -> text.contains(ticket.number())
                        && List.of(text.split("[^0-9]+")).contains(ticket.number()))
                .filter(ticket -> place().places().stream()
                        .noneMatch(place -> place.name().contains(ticket.number())))
                .toList();
        return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
    }
}
