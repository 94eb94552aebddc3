package org.bandeng.conversation;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lombok.With;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Owners;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.answer.AskedEstates;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.conversation.state.StoredSubject;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.EngineResult;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Variables;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.english.EnglishWords;
import org.bandeng.interpreter.english.LanguageChoice;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.question.QuestionSubject;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.EnglishCategories;
import org.jspecify.annotations.Nullable;

/**
 * The context in which one message is answered.
 *
 * @param messageId the message's id in the transcript; 0 if a timeout triggered the turn
 * @param media our id of its picture, voice or video; null if it has none
 * @param subjects the earlier subjects that it may refer to
 * @param reader reads places and times for this resident and moment
 * @param understood how the message was read, for the dialog history
 */
public record MessageContext(
        Resident resident,
        StoredConversation before,
        InboundMessage.Content content,
        long messageId,
        @Nullable Long media,
        InboundMessageWriter.Subjects subjects,
        DialogRelease release,
        @With MessageReader reader,
        Owners owners,
        @With Understood understood) {

    /**
     * How a message was read.
     *
     * @param text the words that were interpreted; empty for any other content
     * @param answers what each owner's documents say, by question
     * @param estates those that the message may be about
     * @param story the number of the ticket whose text gets the whole message; empty if there is none
     *
     */
    public record Understood(
            String text,
            List<EngineResult.Note> notes,
            Map<String, List<FoundAnswer>> answers,
            AskedEstates estates,
            @With String story) {

        public static final Understood NOTHING = new Understood("", List.of(), Map.of(), AskedEstates.NONE, "");

        public Optional<FoundAnswer> answerTo(String question) {
            return found(question).filter(answer -> !answer.isRejected());
        }

        /** Returns whether the documents cover the question without a sure answer. */
        public boolean hasRejectedAnswerTo(String question) {
            return found(question).filter(FoundAnswer::isRejected).isPresent();
        }

        private Optional<FoundAnswer> found(String question) {
            return estates.among(question, answers.getOrDefault(question, List.of()));
        }
    }

    public MessageContext with(StoredConversation other) {
        return new MessageContext(
                resident, other, content, messageId, media, subjects, release, reader, owners, understood);
    }

    /** Returns the context for the rest of a turn that is in English. */
    public MessageContext inEnglish() {
        MessageReader english = EnglishWords.reader(reader, release.notices(), EnglishCategories.of(release.scripts()));
        return new MessageContext(
                resident, before, content, messageId, media, subjects, release, english, owners, understood);
    }

    public LanguageChoice languageOf(String text, String tap, Situation situation) {
        return new LanguageChoice(
                situation, read(text, tap).continuing(situation), () -> EnglishCategories.of(release.scripts()));
    }

    public boolean isEnglish() {
        return reader.understanding().analyses().isEnglish();
    }

    /** Drops the open question of a survey or follow-up, because the resident has gone on to something else. */
    public MessageContext withoutSideQuestion() {
        return isAskedBy("survey") || isAskedBy("follow-up") ? with(before.withoutTop()) : this;
    }

    /** Returns one of the office's notices as a part of a reply. */
    public ReplyPart part(ReplyPart.Kind kind, String notice, Map<String, String> values) {
        return release.notices().part(kind, notice, values);
    }

    /** Returns the text of one of the office's notices. */
    public String render(String notice, Map<String, String> values) {
        return release.notices().render(notice, values);
    }

    /** Returns whether a text is just one of the phrases of the notice {@code LIST-words}. */
    public boolean isListed(String list, String text) {
        return release.notices().isListed(list, text);
    }

    /** Reads a text of this resident. */
    public Message read(String text, String tap) {
        return Message.read(reader, text, tap, release.scripts(), dialogState());
    }

    public Scripts scripts() {
        return release.scripts();
    }

    public ConversationState dialogState() {
        return before.dialogState();
    }

    public PlaceDirectory directory() {
        return reader.directory();
    }

    /** Returns the context once it is known what will be done about the message. */
    public MessageContext planned(Plan plan) {
        return withUnderstood(
                new Understood(plan.text(), plan.notes(), plan.answers(), AskedEstates.of(plan, this), ""));
    }

    /** Returns the estates that the message may be about. */
    public AskedEstates estates() {
        return understood.estates.equals(AskedEstates.NONE) ? AskedEstates.presumed(this) : understood.estates;
    }

    /** Returns the variables available to scripts, with the telephone numbers of the estate that the message is about. */
    public Variables variables(OfficeSettings community) {
        return variables(new LocalFacts(community, owners, estates().known()));
    }

    public Variables variables(LocalFacts facts) {
        HomeAddress homeAddress = reader.home();
        Candidate candidate = homeAddress == null ? null : homeAddress.candidate();
        return release()
                .variables(facts, candidate, reader.now())
                .withEstateUnknown(directory().hasSeveralEstates() && reader.estate() == null);
    }

    /** Returns the resident's home; null if it is unknown or not in the directory. */
    public @Nullable Place home() {
        HomeAddress homeAddress = reader.home();
        return homeAddress == null ? null : homeAddress.place();
    }

    /** Finds the place named in a text; empty if there is none or it is ambiguous. */
    public Optional<Place> placeIn(String words) {
        return addressIn(words).map(HomeAddress::place);
    }

    /** Finds the place and room named in a text. A room number alone refers to the resident's own unit. */
    public Optional<HomeAddress> addressIn(String words) {
        Place own = home();
        String whole = own != null && words.matches("[0-9]{3,4}室?") ? own.fullName() + words : words;
        List<Candidate> places =
                reader.words(whole, "", null).analysis().place().places();
        return places.size() == 1 && places.get(0).value().matches("[0-9]{1,18}")
                ? directory()
                        .place(new PlaceId(Long.parseLong(places.get(0).value())))
                        .map(place -> new HomeAddress(place, places.get(0).name(), directory()))
                : Optional.empty();
    }

    /** The resident's address; empty if it is not known. */
    public String homeName() {
        return directory().nameOf(resident.home()) + resident.homeRoom();
    }

    /** Returns whether a text clearly reports something broken. */
    public boolean isReport(String words) {
        String masked = reader.mask(words);
        return AnswerPatterns.describesProblem(masked)
                && soundsLikeReport(masked)
                && (masked.contains("我家")
                        || masked.contains("坏了")
                        || placeIn(words).isPresent());
    }

    /** Returns whether a text may report a problem, even without a place. */
    public boolean mayBeReport(String words) {
        String masked = reader.mask(words);
        return AnswerPatterns.describesProblem(masked) || soundsLikeReport(masked);
    }

    /** Returns whether the category model of the turn's language takes a text for a report. */
    public boolean soundsLikeReport(String words) {
        return release.soundsLikeReport(reader.understanding().categories(words));
    }

    /** Returns the script of a text's category, if the model is at least so sure of it. */
    public Optional<Script> categoryOf(String words, double probability) {
        return reader.understanding().categories(reader.mask(words)).stream()
                .limit(1)
                .filter(guess -> guess.probability() >= probability)
                .flatMap(guess -> release().scripts().named(guess.category()).stream())
                .findFirst();
    }

    public boolean isQuestion(String words) {
        return QuestionForms.isQuestion(reader.mask(words));
    }

    /** Returns whether a text has all that a question is about. It can be seen to give a time, but not an amount. */
    public boolean isAnsweredBy(String question, String text) {
        return QuestionSubject.of(reader.mask(question)).countMissingIn(text) == 0
                && (!QuestionSubject.asksForFigure(question)
                        || (!question.contains("多少")
                                && reader.words(text, "", null).analysis().time() != null));
    }

    /** Returns whether a question is about a word that a text lacks. */
    public boolean asksForMoreThan(String question, String text) {
        return QuestionSubject.of(reader.mask(question)).countMissingIn(text) > 1;
    }

    /** Returns whether the sender has lately reported an emergency, and has not called it off. */
    public boolean isInEmergency(Instant now) {
        return before.isInEmergency(now);
    }

    /** Returns whether a text names a hazard, a symptom, a child or an elder. */
    public boolean mayTellOfHarm(String words) {
        return read(words, "").mayTellOfHarm();
    }

    /** Returns whether a text sounds like an emergency. */
    public boolean isEmergency(String words) {
        return !reader.understanding().detectEmergency(reader.mask(words), 0).isEmpty();
    }

    /** Returns whether the words may be meant for staff. They are not while the bot has only passed earlier ones on. */
    public boolean mayBeForStaff(Situation situation) {
        return before.passedOnAt() == null
                ? resident.isWithStaff()
                : situation.sender().withStaff();
    }

    /** Returns the feature's message that the sender's last words followed. */
    public Optional<ChatQuestion> lastSubject() {
        return Optional.ofNullable(before.subject()).map(StoredSubject::question);
    }

    /** Returns whether a dialog is waiting for an answer. */
    public boolean isInDialog() {
        return dialogState().top() != null;
    }

    /** Returns whether an assignee is being asked about their work. Their text then counts as neither a report nor an emergency. */
    public boolean isInAssigneeDialog() {
        return isAskedBy("work");
    }

    /** Returns whether the script for an event has asked the open question. */
    public boolean isAskedBy(String event) {
        DialogFrame top = dialogState().top();
        return top != null
                && scripts()
                        .named(top.dialog())
                        .filter(script -> script.isForEvent(event))
                        .isPresent();
    }

    /** The id of the resident who sent the message. */
    public ResidentId sender() {
        return resident.id();
    }

    /** Whether the resident lives at a place; null is the whole community. */
    public boolean livesAt(@Nullable PlaceId place) {
        return directory().contains(place, resident.home());
    }
}
