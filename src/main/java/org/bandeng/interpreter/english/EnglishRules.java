package org.bandeng.interpreter.english;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.HomeAddress;
import org.bandeng.interpreter.KnownPlace;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.EnglishCommand;
import org.bandeng.interpreter.command.EnglishCommand.Kind;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.nlu.danger.EnglishSigns;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.nlu.danger.Triage;

/** Chooses the step for an English message. The first rule that fits counts, and none of them ends a ticket. Pure. */
public final class EnglishRules {

    private static final String OTHER = "other";
    private static final Command NUMBERS = new GeneralCommand.Inform("english-with-staff");

    private final Situation situation;
    private final Message message;
    private final EnglishMessage said;
    private final Optional<KnownTicket> subject;

    public EnglishRules(Situation situation, Message message) {
        this.situation = situation;
        this.message = message;
        this.said = EnglishMessage.of(message, situation);
        this.subject = alarm().filter(KnownTicket::isInTalk)
                .or(this::namedTicket)
                .or(this::ticketOfCategory)
                .or(this::lastTicket)
                .or(this::alarm);
    }

    public List<Command> forText() {
        Command command = menuStep(situation, message)
                .flatMap(kind -> step(kind, Optional.empty()))
                .or(this::danger)
                .or(this::rating)
                .or(this::newMatter)
                .or(this::request)
                .orElseGet(this::otherWords);
        if (!(command instanceof EnglishCommand step)) {
            return List.of(command);
        }
        if (step.kind() == Kind.ALARM && step.ticket().isEmpty() && !message.isForeign()) {
            return List.of(step, new GeneralCommand.Inform("english-danger-unsure"));
        }
        if (said.asksForPerson() && step.kind() != Kind.PERSON) {
            return List.of(withAdvice(step), new EnglishCommand(Kind.PERSON, "", words()));
        }
        return Stream.concat(Stream.of(withAdvice(step)), passOn(step).stream()).toList();
    }

    /** The menu's buttons for the status and for a person send Chinese words. */
    static Optional<Kind> menuStep(Situation situation, Message message) {
        Optional<Script> tapped = situation.scripts().startedBy(message.tap()).filter(any -> !message.tap()
                .isEmpty());
        return tapped.filter(script -> script.isForEvent("progress"))
                .map(any -> Kind.STATUS)
                .or(() -> tapped.filter(script -> script.isForEvent("person")).map(any -> Kind.PERSON));
    }

    public List<Command> forPicture() {
        return List.of(withAdvice(new EnglishCommand(
                Kind.PICTURE, subject.map(KnownTicket::number).orElse(""), words())));
    }

    private Optional<KnownTicket> alarm() {
        return situation.openAlarm().filter(any -> situation.isInDanger());
    }

    private Optional<KnownTicket> namedTicket() {
        return tickets()
                .filter(ticket -> said.text().words().contains(ticket.number())
                        && !said.address().contains(ticket.number()))
                .findFirst();
    }

    private Optional<KnownTicket> ticketOfCategory() {
        return tickets()
                .filter(ticket -> isOfCategory(ticket)
                        && !isElsewhere(ticket)
                        && (ticket.isOpen() || ticket.surveyed() != null || said.has("not-fixed")))
                .findFirst();
    }

    private Optional<KnownTicket> lastTicket() {
        return tickets()
                .findFirst()
                .filter(ticket ->
                        ticket.isInTalk() || ticket.isOpen() || ticket.surveyed() != null || said.has("not-fixed"));
    }

    private Stream<KnownTicket> tickets() {
        return situation.reported().stream().filter(ticket -> ticket.isOpen() || ticket.isFinished());
    }

    /** A danger may also come in two messages: "the lift has stopped", then "my son is inside". */
    private Optional<Command> danger() {
        Optional<KnownTicket> earlier = subject.filter(ticket -> ticket.isOpen()
                && ticket.isInTalk()
                && !ticket.urgent()
                && EnglishSigns.in(ticket.words()).isEmpty());
        Optional<Hazard> together = earlier.flatMap(
                        ticket -> EnglishSigns.in(ticket.words() + " . " + message.written()))
                .filter(Hazard.LIFT::equals);
        return together.or(said::hazard).map(hazard -> {
            if (alarm().filter(open -> !isElsewhere(open) || corrects(open)).isPresent()) {
                return addition(alarm().get());
            }
            Input.Words words =
                    (together.isPresent() || earlier.filter(this::isOfCategory).isPresent())
                                    && !said.place().named()
                            ? KnownPlace.locate(message.reader(), earlier.orElseThrow(), words())
                            : report(true);
            if (together.isPresent() && said.hazard().isEmpty()) {
                // Staff and the later advice need both messages, because neither tells the danger alone.
                words = words.withText(earlier.orElseThrow().words() + ". " + words.text());
            }
            List<Hazard> all = Triage.NONE.afterEnglish(words.text()).hazards();
            return new EnglishCommand(Kind.ALARM, "", words).withHazards(all.isEmpty() ? List.of(hazard) : all);
        });
    }

    private Optional<Command> rating() {
        if (!message.tap().isEmpty()) {
            String[] tap = message.tap().split(":", -1);
            boolean awaited = situation
                    .ticket(tap[1])
                    .filter(ticket -> ticket.surveyed() != null || ticket.rated())
                    .isPresent();
            return Optional.of(
                    awaited
                            ? new EnglishCommand(Kind.RATING, tap[1], Input.Words.of(""))
                                    .withScore(Integer.parseInt(tap[2]))
                            : GeneralCommand.PassOn.IN_ENGLISH);
        }
        int score = said.score();
        boolean bare = said.without("rating").words().size() <= 1;
        // The number may as well answer a colleague's question, or ours for the unit.
        return tickets()
                .takeWhile(ticket -> !ticket.isOpen() || ticket.rated() || !ticket.isInTalk())
                .filter(ticket -> score > 0
                        && (ticket.surveyed() != null
                                || (ticket.rated() && !situation.sender().withStaff())))
                .findFirst()
                .map(ticket -> new EnglishCommand(Kind.RATING, ticket.number(), bare ? Input.Words.of("") : words())
                        .withScore(score));
    }

    private Optional<Command> newMatter() {
        boolean problem = said.category().isPresent()
                && (said.has("fault") || said.place().named() || !(said.has("status") || said.asksForPerson()));
        boolean isNew = (situation.hasDraft()
                        && !(isFromMenu() && said.isOnly("status", "person", "staff", "opening", "courtesy")))
                || (said.has("new") && !said.isOnly("new", "opening", "courtesy"))
                || subject.map(ticket -> isOtherMatterThan(ticket, problem)).orElse(problem);
        return isNew ? Optional.of(newReport()) : Optional.empty();
    }

    private boolean isFromMenu() {
        return situation.scripts().startedBy(situation.opening()).isPresent();
    }

    private boolean isOtherMatterThan(KnownTicket ticket, boolean problem) {
        if (namedTicket().isPresent() || corrects(ticket)) {
            return false;
        }
        if (isElsewhere(ticket)) {
            return problem || said.has("fault") || said.has("also");
        }
        if (ticket.isInTalk()) {
            return problem && interrupts(ticket);
        }
        return problem
                ? !isOfCategory(ticket)
                : said.has("fault") && !said.has("not-fixed") && !said.has("status") && !isAnswerTo(ticket);
    }

    /** Right after a report, the word of another category may only describe the spot: "it is next to the lift". */
    private boolean interrupts(KnownTicket ticket) {
        return !isOfCategory(ticket)
                && (!ticket.urgent() || said.place().named())
                && !isVague(ticket)
                && (said.has("fault") || said.has("also"));
    }

    /** Words beside the request also go onto the ticket. */
    private Optional<Command> request() {
        Optional<KnownTicket> open = subject.filter(KnownTicket::isOpen);
        if (said.asksForPerson()) {
            return step(Kind.PERSON, open.filter(ticket -> !said.isOnly("person", "staff", "opening", "courtesy")));
        }
        boolean bareStatus = said.without("status", "opening", "courtesy", "common").words().stream()
                .allMatch(word -> situation.ticket(word).isPresent());
        if (bareStatus
                ? said.has("status") || namedTicket().isPresent()
                : said.has("status") && open.isPresent() && !said.place().named()) {
            return step(Kind.STATUS, open.filter(ticket -> !bareStatus));
        }
        return situation.sender().withStaff() || alarm().isPresent() ? Optional.empty() : smallTalk(open);
    }

    /** An "ok" to a push goes onto the ticket, because a repairer may wait for it. */
    private Optional<Command> smallTalk(Optional<KnownTicket> open) {
        if (said.isOnly("courtesy") && !said.has("greeting") && !(said.text().isEmpty() && !message.isGesture())) {
            return step(Kind.THANKS, open.filter(EnglishRules::isAnswerTo));
        }
        boolean opens = !said.text().isEmpty()
                && said.isOnly("new", "opening", "courtesy")
                && (open.isEmpty() || said.has("greeting") || said.has("new"));
        return opens ? step(Kind.GREETING, Optional.empty()) : Optional.empty();
    }

    private Command otherWords() {
        KnownTicket ticket = subject.orElse(null);
        boolean withStaff = situation.sender().withStaff() && alarm().isEmpty();
        if (ticket == null) {
            return withStaff
                    ? toStaff()
                    : message.isForeign() || said.place().named() ? newReport() : GeneralCommand.PassOn.IN_ENGLISH;
        }
        if (ticket.isFinished() && said.has("not-fixed")) {
            return new EnglishCommand(Kind.REOPEN, ticket.number(), words());
        }
        if (ticket.isFinished() || (ticket.rated() && !ticket.urgent())) {
            return withStaff && !ticket.rated() ? toStaff() : new EnglishCommand(Kind.REMARK, ticket.number(), words());
        }
        EnglishCommand addition = addition(ticket);
        return withStaff && addition.kind() == Kind.NOTE ? toStaff() : addition;
    }

    private Command toStaff() {
        return said.mayTellOfHarm() ? NUMBERS : new GeneralCommand.MessageToStaff();
    }

    private EnglishCommand addition(KnownTicket ticket) {
        PlaceMatch place = placeFor(ticket);
        boolean moves = place.isOne()
                && !ticket.isWithin(place.one().name())
                && (ticket.placeId() == null
                        || corrects(ticket)
                        || KnownPlace.of(message.reader(), ticket).isRefinedBy(place));
        Input.Words words = words().at(moves ? place : PlaceMatch.NOWHERE)
                .forScript(said.category()
                        .filter(category -> isVague(ticket) && !category.equals(OTHER))
                        .orElse(""))
                .forToday(said.cannotWait() && !ticket.today() && !ticket.urgent());
        return ticket.isOwn() && (moves || !words.script().isEmpty() || words.today())
                ? new EnglishCommand(ticket.urgent() ? Kind.ALARM : Kind.UPDATE, ticket.number(), words)
                : new EnglishCommand(Kind.NOTE, ticket.number(), words());
    }

    private PlaceMatch placeFor(KnownTicket ticket) {
        return tickets()
                .filter(other -> ticket.place().isEmpty()
                        && other.placeId() != null
                        && said.has("same-place")
                        && other.isInTalk())
                .findFirst()
                .map(other -> other.locate(words()).place())
                .orElseGet(() -> said.placeNear(ticket));
    }

    private EnglishCommand newReport() {
        String category = said.category()
                .or(() -> situation.askingScript().filter(Script::opensTicket).map(Script::name))
                .or(() -> subject.filter(ticket -> !ticket.urgent() && said.has("also") && !said.has("fault"))
                        .map(KnownTicket::script))
                .orElse(OTHER);
        return new EnglishCommand(
                Kind.REPORT, "", report(said.has("home")).forScript(category).forToday(said.cannotWait()));
    }

    /** The words that began a Chinese dialog, such as a tap on the menu, belong to the report. */
    private Input.Words report(boolean atHome) {
        HomeAddress home = message.reader().home();
        PlaceMatch named = said.place().named() || !situation.hasDraft()
                ? said.place()
                : message.words(situation.opening()).place();
        PlaceMatch place = named.named() || home == null || !atHome
                ? named
                : new PlaceMatch(List.of(home.candidate()), true, true);
        return Input.Words.of(
                        (situation.hasDraft() ? message.unmasked(situation.opening()) + " " : "") + message.written())
                .at(place);
    }

    /** Word lists miss many a danger, so a person reads whatever the bot has not wholly understood, and the sender gets the numbers to call. */
    private Optional<Command> passOn(EnglishCommand step) {
        if (alarm().isPresent()
                || step.kind() == Kind.ALARM
                || step.kind() == Kind.PERSON
                || !(said.mayTellOfHarm() || isUnsure(step))) {
            return Optional.empty();
        }
        boolean pressing = said.mayTellOfHarm()
                || step.kind() == Kind.REPORT
                || step.words().today();
        if (situation.sender().withStaff()) {
            return Optional.of(NUMBERS).filter(any -> pressing);
        }
        return Optional.of(pressing ? GeneralCommand.PassOn.IN_ENGLISH : GeneralCommand.PassOn.BESIDE_ENGLISH_NOTE);
    }

    private boolean isUnsure(EnglishCommand step) {
        boolean unknown = said.hasUnknownWords(situation.scripts());
        return switch (step.kind()) {
            case REPORT ->
                unknown || step.words().today() || step.words().script().equals(OTHER);
            case NOTE -> unknown || subject.filter(this::goesOnWith).isEmpty();
            case RATING, REMARK ->
                said.has("fault")
                        || said.has("contrast")
                        || said.has("also")
                        || (step.kind() == Kind.REMARK && !said.has("praise"));
            case UPDATE, STATUS, REOPEN -> unknown || step.words().today();
            default -> false;
        };
    }

    private boolean goesOnWith(KnownTicket ticket) {
        return (ticket.isInTalk() || isAnswerTo(ticket))
                && !isElsewhere(ticket)
                && (isOfCategory(ticket) || (said.category().isEmpty() && !said.has("also")));
    }

    /** Every reply during an emergency opens with the advice for all that is known of it. */
    private EnglishCommand withAdvice(EnglishCommand step) {
        if (alarm().isEmpty() || !step.hazards().isEmpty()) {
            return step;
        }
        List<Hazard> all = message.after(alarm().get().triage())
                .afterEnglish(message.written())
                .hazards();
        return step.withHazards(all.isEmpty() ? List.of(Hazard.GENERAL) : all);
    }

    private boolean corrects(KnownTicket ticket) {
        return ticket.isOpen()
                && ticket.isInTalk()
                && said.place().named()
                && !said.has("also")
                && (said.category().isEmpty() || isOfCategory(ticket))
                && (said.has("correction")
                        || said.without("address").words().stream()
                                .allMatch(word -> word.length() == 1 || Character.isDigit(word.charAt(0))));
    }

    private boolean isElsewhere(KnownTicket ticket) {
        return ticket.placeId() != null && ticket.isApartFrom(said.placeNear(ticket));
    }

    /** Two matters that fit no category need not be the same. */
    private boolean isOfCategory(KnownTicket ticket) {
        return said.category().filter(ticket.script()::equals).isPresent()
                && (!ticket.script().equals(OTHER) || (ticket.isInTalk() && !said.has("also")));
    }

    /** Its first message only gave an address, or said that something is wrong. */
    private boolean isVague(KnownTicket ticket) {
        return ticket.script().equals(OTHER)
                && ticket.isOpen()
                && ticket.isInTalk()
                && !said.has("also")
                && EnglishCategories.of(ticket.words(), situation.scripts()).isEmpty();
    }

    private static boolean isAnswerTo(KnownTicket ticket) {
        return ticket.lastWord() == KnownTicket.LastWord.OURS && ticket.isToldWithin(KnownTicket.ONE_CONVERSATION);
    }

    private Optional<Command> step(Kind kind, Optional<KnownTicket> ticket) {
        return Optional.of(
                new EnglishCommand(kind, ticket.map(KnownTicket::number).orElse(""), words()));
    }

    private Input.Words words() {
        return Input.Words.of(message.written());
    }
}
