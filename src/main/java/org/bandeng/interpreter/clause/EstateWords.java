package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import org.bandeng.chinese.Clauses;
import org.bandeng.chinese.Denials;
import org.bandeng.community.Place;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.PlaceCompletion;
import org.bandeng.nlu.danger.AlarmDenial;
import org.bandeng.nlu.place.PlaceReading;

/** Reads what a message says of an estate that was asked for or taken. */
public record EstateWords(Clause said) {

    private static final String NO = "estate-denied";

    /** In words: "it is Yangguang Huayuan phase 2". */
    private static final int LONGEST_ENGLISH_ANSWER = 6;

    public boolean namesEstate() {
        return read(said.text()).namesEstate();
    }

    /** Returns the place with which it answers a script's question, together with what was named before; empty if it adds nothing to that. */
    public Optional<PlaceMatch> answerTo(OpenQuestion.OfDialog asked) {
        Answer coarse = asked.context().coarse();
        Place known = reader().placeWithId(coarse.value());
        PlaceCompletion earlier = new PlaceCompletion(reader(), known, coarse.text());
        String words = chosenEstate(asked).orElseGet(said::text);
        PlaceReading reading = reader().read(words, known);
        Optional<PlaceMatch> place = known != null && !reading.namesEstate() && lacks(known, reading)
                ? Optional.of(earlier.in(known, reading.written().inside()))
                : earlier.with(words).filter(any -> !reading.written().text().isEmpty());
        return place.map(found -> earlier.withBuildingIn(asked.opening(), found));
    }

    /** An estate that the report has named holds, even if only another one has the building. */
    private static boolean lacks(Place known, PlaceReading reading) {
        return known.kind() == Place.Kind.COMPOUND
                && !reading.places().isEmpty()
                && !reading.estates().contains(known);
    }

    private Optional<String> chosenEstate(OpenQuestion.OfDialog asked) {
        List<Candidate> menu = asked.context().offered();
        return Optional.of(AnswerPatterns.ordinal(said.text()))
                .filter(number -> number > 0
                        && number <= menu.size()
                        && PlaceSlot.lacksEstate(asked.context().coarse()))
                .map(number -> reader().placeWithId(menu.get(number - 1).value()))
                .map(place -> reader().directory().compoundOf(place).fullName());
    }

    /** Returns whether it says only that the estate is wrong. */
    public boolean objectsToEstate() {
        return said.isListed(NO) && said.text().contains("小区");
    }

    /**
     * Returns the words that remain of an alarm's place if the message denies its estate. A no counts unless it goes on to name the right
     * place, or to say that the danger is another or none.
     */
    public Optional<String> placeAfterDenial(KnownTicket alarm) {
        PlaceReading named = read(said.text());

        boolean negatesName = Denials.in(said.text()).stream()
                .map(reader()::estateNamedIn)
                .anyMatch(estate -> estate != null && reader().directory().contains(estate.id(), alarm.placeId()));
        boolean beginsWithNo = Clauses.of(said.text()).stream()
                        .limit(1)
                        .anyMatch(first -> said.read(first).isListed(NO))
                && !AlarmDenial.saysSafe(said.text(), said.message().analyses())
                && said.text().chars().noneMatch(Character::isDigit)
                && alarm.triage()
                        .hazards()
                        .containsAll(said.message().after(alarm.triage()).hazards());
        if (named.isOutside()) {
            boolean meant = beginsWithNo
                    || !named.written().inside().isEmpty()
                    || said.text().equals(named.written().estate());
            return Optional.of(named.written().text()).filter(any -> meant);
        }
        // Only the writer's own words remain, because the flat of their home is in no other estate.
        return Optional.of(read(alarm.words()).written().inside())
                .filter(any -> said.isListed(NO) || ((negatesName || beginsWithNo) && !named.named()));
    }

    /** People also say where they have fled to, or where a relative is. An estate counts only by itself, with a building or with the danger. */
    public boolean mentionsEstateInPassing(KnownTicket alarm) {
        boolean shortAnswer = said.message().isEnglish() && said.text().split(" ", -1).length <= LONGEST_ENGLISH_ANSWER;
        return reader().directory().hasSeveralEstates()
                && namesEstate()
                && !shortAnswer
                && Clauses.of(said.text()).stream()
                        .filter(clause -> read(clause).namesEstate())
                        .noneMatch(clause -> !read(clause).written().inside().isEmpty()
                                || said.read(clause)
                                        .placeChange(alarm)
                                        .filter(PlaceChange::alone)
                                        .isPresent()
                                || BarePlace.isAllOf(said.read(clause.replaceFirst("^(?:[我俺]们?家?)?就?[是在住]*", "")))
                                || !said.message()
                                        .understanding()
                                        .detectEmergency(clause, 0)
                                        .isEmpty());
    }

    private PlaceReading read(String words) {
        return reader().read(words, null);
    }

    private MessageReader reader() {
        return said.message().reader();
    }
}
