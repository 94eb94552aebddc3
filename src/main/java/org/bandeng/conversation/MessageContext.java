package org.bandeng.conversation;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.release.DialogRelease;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.ConversationState;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Variables;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * One message being answered, with all that is known when it comes.
 *
 * @param messageId the message in the transcript; 0: nobody said anything, time has passed
 * @param media our id of its picture, voice or video; null: it is none
 * @param subjects what else than something new it can be about
 * @param interpreter reads words in the light of who says them and when
 * @param inTransaction whether the turn may change more than the conversation
 */
public record MessageContext(
        Resident resident,
        StoredConversation before,
        InboundMessage.Content content,
        long messageId,
        @Nullable Long media,
        InboundMessageWriter.Subjects subjects,
        InputInterpreter interpreter,
        boolean inTransaction) {

    public MessageContext with(InputInterpreter others) {
        return new MessageContext(resident, before, content, messageId, media, subjects, others, inTransaction);
    }

    public MessageContext with(StoredConversation other) {
        return new MessageContext(resident, other, content, messageId, media, subjects, interpreter, inTransaction);
    }

    /** Changes more than the conversation; an error if the turn has no transaction, so that it is taken again in one. */
    public <T> Mono<T> change(Supplier<Mono<T>> work) {
        return inTransaction ? Mono.defer(work) : Mono.error(new TransactionMissingException());
    }

    /** A turn without a transaction was to change something. */
    static final class TransactionMissingException extends RuntimeException {
        TransactionMissingException() {
            super("The turn needs a transaction", null, false, false);
        }
    }

    public ConversationState talk() {
        return before.talk();
    }

    public DialogRelease release() {
        return interpreter.release();
    }

    public PlaceDirectory directory() {
        return interpreter.directory();
    }

    /** What scripts may know in it. */
    public Variables facts(String community) {
        HomeAddress homeAddress = interpreter.home();
        Candidate candidate = homeAddress == null ? null : homeAddress.candidate();
        return release().facts(community, candidate, interpreter.now());
    }

    /** Where the resident lives; null: that is not known, or it is no place of the directory. */
    public @Nullable Place home() {
        HomeAddress homeAddress = interpreter.home();
        return homeAddress == null ? null : homeAddress.place();
    }

    /** The place that words name; empty: none, or several could be meant. */
    public Optional<Place> placeIn(String words) {
        return addressIn(words).map(HomeAddress::place);
    }

    /** The place and the room that words name. A room alone is in the resident's own stairwell. */
    public Optional<HomeAddress> addressIn(String words) {
        Place own = home();
        String whole = own != null && words.matches("[0-9]{3,4}室?") ? own.fullName() + words : words;
        List<Candidate> places = interpreter
                .interpret(whole, "", ConversationState.EMPTY)
                .reading()
                .place()
                .places();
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

    /** Whether words clearly report something that is broken. */
    public boolean isReport(String words) {
        return AnswerPatterns.namesTrouble(words)
                && release().soundsLikeMatter(words)
                && (words.contains("我家")
                        || words.contains("坏了")
                        || placeIn(words).isPresent());
    }

    /** Whether words sound like an emergency. */
    public boolean isDanger(String words) {
        return !interpreter
                .interpret(words, "", ConversationState.EMPTY)
                .reading()
                .alarm()
                .isEmpty();
    }

    /** Whether a dialog has asked something. */
    public boolean isInDialog() {
        return talk().top() != null;
    }

    /** Whether somebody is being asked about their work: what they say then is no report of their own, and no cry for help. */
    public boolean isAtWork() {
        DialogFrame top = talk().top();
        return top != null
                && release()
                        .scripts()
                        .named(top.dialog())
                        .filter(script -> script.head().events().contains("work"))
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
