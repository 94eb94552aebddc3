package org.bandeng.conversation.answer;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bandeng.chinese.Clauses;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Owner;
import org.bandeng.community.Owners;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.knowledge.OfficeAnswers;
import org.bandeng.nlu.place.PlaceReading;
import org.bandeng.nlu.question.EverydayQuestions;
import org.jspecify.annotations.Nullable;

/**
 * The estates that a turn's questions may be about, and the rule by which each gets its nearest answer.
 *
 * @param candidates one if the estate is known; none if the directory lacks it, which leaves the common answers
 * @param named whether the resident has named it in the question
 * @param commonSource stands for the sources of several estates that say the same
 */
public record AskedEstates(Owners owners, List<Place> candidates, boolean named, String commonSource) {

    /** For a turn that has no plan. */
    public static final AskedEstates NONE =
            new AskedEstates(Owners.of(new PlaceDirectory(List.of())), List.of(), false, "");

    /** Takes the resident's presumed estate, or else all. */
    public static AskedEstates presumed(MessageContext context) {
        return of(context.reader().estatesNear(null), false, context);
    }

    private static AskedEstates of(List<Place> candidates, boolean named, MessageContext context) {
        return new AskedEstates(context.owners(), candidates, named, context.render("fact-source", Map.of()));
    }

    /** Takes what the message or the question before it names, else the estate of the ticket or report at hand, else the presumed one. */
    public static AskedEstates of(Plan plan, MessageContext context) {
        if (!context.directory().hasSeveralEstates()) {
            return presumed(context);
        }
        List<Command> commands = plan.decisions().stream()
                .limit(1)
                .flatMap(first -> first.commands().stream())
                .toList();
        return Stream.of(
                        namedIn(plan.text(), context).map(named -> named.unlessCompared(plan.text(), context)).stream(),
                        commands.stream()
                                .flatMap(command -> earlierWords(command, plan.situation(), context).stream())
                                .flatMap(text -> namedIn(text, context).stream())
                                // A question with a subject of its own need not be about the estate of the one before.
                                .map(named ->
                                        EverydayQuestions.factsIn(plan.text()).isEmpty()
                                                ? named
                                                : named.orHome(context)),
                        commands.stream()
                                .flatMap(command -> placeOf(command, plan.situation(), context).stream())
                                .map(place -> of(List.of(context.directory().compoundOf(place)), false, context)))
                .flatMap(Function.identity())
                .findFirst()
                .orElseGet(() -> byBuilding(plan.text(), context));
    }

    private static Optional<AskedEstates> namedIn(String text, MessageContext context) {
        Owners owners = context.owners();
        Optional<Owner> organisation = owners.organisationIn(text);
        // A company may be called after one of its estates.
        PlaceReading reading = context.reader()
                .read(
                        organisation
                                .map(found -> text.replace(owners.nameOf(found), " "))
                                .orElse(text),
                        null);
        if (reading.namesEstate() || (reading.isOutside() && organisation.isEmpty())) {
            return Optional.of(of(reading.estates(), true, context));
        }
        List<Place> near = context.reader().estatesNear(null);
        return organisation
                .map(owners::estatesOf)
                .map(served -> of(served.containsAll(near) ? near : served, false, context));
    }

    /** An estate that is named outside the question may only be a comparison: 文萃苑停车费347，我们这多少钱. */
    private AskedEstates unlessCompared(String text, MessageContext context) {
        List<String> clauses = Clauses.punctuated(text);
        List<String> naming = clauses.stream()
                .filter(clause -> context.reader().estateNamedIn(clause) != null)
                .toList();
        if (naming.isEmpty()
                || naming.stream().anyMatch(context::isQuestion)
                || clauses.stream().noneMatch(context::isQuestion)) {
            return this;
        }
        // 我是文萃苑的 tells the home, but a clause about a fee does not.
        boolean aboutFee = naming.stream().anyMatch(EverydayQuestions::isPropertyBusiness);
        return context.home() == null && aboutFee ? of(context.directory().estates(), false, context) : orHome(context);
    }

    private AskedEstates orHome(MessageContext context) {
        Place home = context.home();
        Place own = home == null ? null : context.directory().compoundOf(home);
        return own == null || candidates.contains(own)
                ? this
                : of(Stream.concat(candidates.stream(), Stream.of(own)).toList(), false, context);
    }

    private static AskedEstates byBuilding(String text, MessageContext context) {
        PlaceReading reading = context.reader().read(text, null);
        return reading.places().isEmpty() || reading.estates().isEmpty()
                ? presumed(context)
                : of(reading.estates(), false, context);
    }

    /** Returns the question that a command follows up, or the words of the open dialog that it belongs to. */
    private static Optional<String> earlierWords(Command command, Situation situation, MessageContext context) {
        if (command instanceof GeneralCommand.Ask ask) {
            return Optional.of(
                    Enquiry.of(ask.question().text(), context.before().question())
                            .earlier());
        }
        return situation
                .dialogQuestion()
                .filter(_ -> command instanceof GeneralCommand.AnswerQuestions side && side.withReport())
                .map(OpenQuestion.OfDialog::opening);
    }

    /** Returns the place of the ticket that a command is about, or the one that it picks from a menu. */
    private static Optional<Place> placeOf(Command command, Situation situation, MessageContext context) {
        MessageReader reader = context.reader();
        Function<KnownTicket, @Nullable Place> place = ticket -> reader.placeWithId(ticket.placeId());
        return switch (command) {
            case FollowUpCommand followUp -> Optional.of(followUp.ticket()).map(place);
            case EmergencyCommand.UpdateEmergency _ ->
                Optional.ofNullable(situation.emergency())
                        .map(Situation.Emergency::ticket)
                        .map(place);
            case GeneralCommand.AnswerQuestions side ->
                situation.reported().stream()
                        .filter(ticket -> ticket.number().equals(side.ticket()))
                        .findFirst()
                        .map(place);
            case DialogCommand.Answer answer ->
                situation
                        .dialogQuestion()
                        .filter(OpenQuestion.OfDialog::isForPlace)
                        .map(asked -> asked.slot().parse(answer.words(), asked.context()))
                        .map(match -> match instanceof SlotMatch.Filled filled
                                ? reader.placeWithId(filled.answer().value())
                                : null);
            default -> Optional.empty();
        };
    }

    /** Returns the estate; null unless there is exactly one candidate. */
    public @Nullable Place known() {
        return candidates.size() == 1 ? candidates.getFirst() : null;
    }

    /** Applies a function to each candidate, or to null if there is none. */
    public <T> Stream<T> each(Function<@Nullable Place, T> function) {
        return candidates.isEmpty()
                ? Stream.of(function.apply(null))
                : candidates.stream().map(function);
    }

    /** Returns whether an owner's answers hold for every candidate. */
    boolean allHave(Owner owner) {
        return each(owners::at).allMatch(all -> all.contains(owner));
    }

    /** Returns the answer of the nearest owner, and of its answers the first. It is a rejected one if a nearer owner may have another price. */
    Optional<FoundAnswer> nearest(@Nullable Place estate, String question, Stream<FoundAnswer> answers) {
        List<Owner> near = owners.at(estate);
        List<FoundAnswer> sorted = answers.filter(
                        answer -> near.contains(answer.owner()) && !isForOthers(answer, question, estate))
                .sorted(Comparator.comparingInt(answer -> near.indexOf(answer.owner())))
                .toList();
        return sorted.stream()
                .filter(answer -> !answer.isUnsurePrice())
                .findFirst()
                .map(answer -> sorted.stream()
                        .takeWhile(nearer -> !nearer.owner().equals(answer.owner()))
                        .filter(_ -> FoundAnswer.statesPrice(answer.text()))
                        .findFirst()
                        .map(unsure -> FoundAnswer.REJECTED.withOwner(unsure.owner()))
                        .orElse(answer));
    }

    /**
     * Returns whether a shared answer is about other estates only, as a row of a company's table may be. A common one may name an
     * estate as the address of something, so it counts only if it is about a price, or if its source is not for the named estate.
     */
    boolean isForOthers(FoundAnswer answer, String question, @Nullable Place estate) {
        if (!owners.directory().hasSeveralEstates() || answer.owner().estate() != null) {
            return false;
        }
        boolean byText = !answer.owner().isEverybody() || QuestionForms.PRICE.occurIn(question);
        String words = (byText ? answer.text() : "") + "\n" + (named ? answer.source() : "");
        return owners.directory().estates().stream().anyMatch(each -> words.contains(each.name()))
                && !(estate != null && mentions(answer.text() + "\n" + answer.source(), estate));
    }

    /** A model's wording would hide that a passage is about another estate, so it never gets one. */
    boolean mayBeRead(EstateKnowledge.Item item, String question) {
        FoundAnswer quoted =
                new FoundAnswer(item.passage().quotation(), item.passage().source(), false, item.owner());
        return each(estate -> isForOthers(quoted, question, estate)).noneMatch(Boolean::booleanValue);
    }

    /** 金水湾二期 is not 金水湾, if the directory has both. */
    boolean mentions(String text, Place estate) {
        String rest = owners.directory().estates().stream()
                .filter(other -> !other.equals(estate) && !estate.name().contains(other.name()))
                .map(Place::name)
                .reduce(text, (left, name) -> left.replace(name, "\n"));
        return rest.contains(estate.name()) || estate.aliases().stream().anyMatch(rest::contains);
    }

    /** Returns what a function gives for every candidate; empty if they do not agree. */
    Optional<FoundAnswer> agreed(Function<@Nullable Place, Optional<FoundAnswer>> answer) {
        List<Optional<FoundAnswer>> all = each(answer).toList();
        return differ(all) ? Optional.empty() : all.getFirst().map(first -> withCommonSource(first, all));
    }

    /** The same words may come from each estate's own source, and the first one's would name the wrong estate. */
    private FoundAnswer withCommonSource(FoundAnswer first, List<Optional<FoundAnswer>> all) {
        return all.stream()
                        .flatMap(Optional::stream)
                        .allMatch(other -> other.source().equals(first.source()))
                ? first
                : first.withSource(commonSource);
    }

    /** Of two rejected answers nothing is known, so they are the same only if their owner is. */
    static boolean differ(List<Optional<FoundAnswer>> answers) {
        return answers.stream()
                        .map(found -> found.map(
                                answer -> answer.isRejected() ? answer.owner().code() : answer.text()))
                        .distinct()
                        .count()
                > 1;
    }

    /** Answers 要钱吗 about a report of a category, if all candidates have the same answer. */
    public Optional<FoundAnswer> costOf(String category, OfficeSettings office, MessageContext context) {
        return agreed(estate -> new OfficeAnswers(
                        new LocalFacts(office, owners, estate),
                        context.release(),
                        context.reader().now())
                .costOf(category));
    }

    /** Returns the documents' answer for all candidates. It is a rejected one if they have different answers. */
    public Optional<FoundAnswer> among(String question, List<FoundAnswer> found) {
        Function<@Nullable Place, Optional<FoundAnswer>> answer = estate -> nearest(estate, question, found.stream());
        return differ(each(answer).toList()) ? Optional.of(FoundAnswer.REJECTED) : agreed(answer);
    }
}
