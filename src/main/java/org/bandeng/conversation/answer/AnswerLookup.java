package org.bandeng.conversation.answer;

import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Owner;
import org.bandeng.community.Utility;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.Plan;
import org.bandeng.dialog.Answer;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.AskedQuestion;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;
import org.bandeng.interpreter.llm.ModelGuard;
import org.bandeng.interpreter.policy.Decision;
import org.bandeng.knowledge.DocumentSource;
import org.bandeng.knowledge.DocumentSource.Clearance;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.nlu.question.QuestionSubject;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Looks the questions of a plan up in the documents. It runs before the turn's transaction, because a model takes seconds. */
@Component
@RequiredArgsConstructor
public class AnswerLookup {

    /** The questions about a ticket that a document may answer, with the variable of the office's answer for the category. */
    private static final Map<String, String> ABOUT_TICKET =
            Map.of("cost", "ticket.cost", "be-at-home", "ticket.be_at_home", "question", "");

    /** These name neither a person nor a place. */
    private static final List<String> FACTS = List.of("title", "status", "office", "due", "done");

    private final DocumentSource documents;
    private final DialogActionExecutor actions;
    private final SenderClearance senders;
    private final OfficeSettings community;
    private final Clock clock;

    /**
     * Returns the plan with the answers that were found.
     *
     * @param mayAskOutside whether a language model may be asked; never inside a transaction
     */
    public Mono<Plan> addTo(Plan plan, MessageContext context, boolean mayAskOutside) {
        List<Command> questions = plan.decisions().stream()
                .flatMap(decision -> commandsOf(decision).stream())
                .filter(command -> isAboutTicket(command)
                        || utilityAskedAbout(command).isPresent()
                        || question(command, plan).isPresent())
                .distinct()
                .toList();
        if (questions.isEmpty()) {
            return Mono.just(plan);
        }
        // A later decision runs only if a feature declines the first. Mostly it does not, so a quotation has to do.
        List<Command> forModel = mayAskOutside ? commandsOf(plan.likely()) : List.of();
        // A transaction has one connection.
        int atOnce = mayAskOutside ? questions.size() : 1;
        return documents
                .owners()
                .filter(owners -> !owners.isEmpty() || documents.converses())
                .flatMapMany(owners -> {
                    MessageContext planned = context.planned(plan);
                    return Flux.fromIterable(questions)
                            .flatMapSequential(
                                    command -> lookUp(command, owners, forModel.contains(command), plan, planned),
                                    atOnce);
                })
                .filter(found -> !found.getValue().isEmpty())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, later) -> first))
                .map(answers -> withRestForStaff(plan.withAnswers(answers)));
    }

    /** What a language model has left unanswered must reach a person. Only the likely decision's questions were put to it. */
    private static Plan withRestForStaff(Plan plan) {
        Decision likely = plan.likely();
        boolean partial = plan.answers().values().stream().flatMap(List::stream).anyMatch(FoundAnswer::partial);
        // Another command would end the question which ticket is meant.
        return partial && !(likely instanceof Decision.Clarify)
                ? plan.replacing(likely, likely.withLast(new GeneralCommand.PassOn("rest-passed-on")))
                : plan;
    }

    /** Each question beside another wish is looked up by itself. */
    private static List<Command> commandsOf(Decision decision) {
        return decision.commands().stream()
                .flatMap(command -> command instanceof GeneralCommand.AnswerQuestions side
                        ? side.questions().stream()
                                .filter(question -> question.topic() != AskedQuestion.Topic.BOT
                                        && !question.topic().isAboutProgress())
                                .map(question -> new GeneralCommand.Ask(Input.Words.of(question.words())))
                        : Stream.of(command))
                .toList();
    }

    private Mono<Map.Entry<String, List<FoundAnswer>>> lookUp(
            Command command, Set<Owner> withDocuments, boolean mayAskOutside, Plan plan, MessageContext context) {
        Mono<Clearance> clearance =
                mayAskOutside ? Mono.defer(() -> clearance(plan, context)).cache() : Mono.empty();
        List<Owner> all = context.estates()
                .each(context.owners()::at)
                .flatMap(List::stream)
                .distinct()
                .toList();
        Optional<Utility> utility = utilityAskedAbout(command);
        if (utility.isPresent()) {
            return Flux.fromIterable(all)
                    .filter(withDocuments::contains)
                    .concatMap(owner ->
                            aboutOutage(utility.get(), new DocumentSearch(documents, owner, context), plan, context))
                    .collectList()
                    .map(answers -> Map.entry(plan.text(), answers));
        }
        GivenAnswers given = context.before().answersGiven(clock.instant());
        ModelSearch model = new ModelSearch(documents, context);
        Mono<Clearance> forWhole = model.isPossible() ? clearance : Mono.empty();
        Mono<Clearance> forPassages = model.isPossible() ? Mono.empty() : clearance;
        return enquiry(command, plan, context).flatMap(enquiry -> {
            AnswerChoice choice = new AnswerChoice(enquiry, context, community, clock.instant());
            EstateQuestion question = EstateQuestion.of(enquiry, context);
            // An answer that the office has written for the question comes before its owner's documents.
            List<Owner> owners = enquiry.ticket() == null ? choice.ownersToSearch() : all;
            Optional<String> packaged = enquiry.ticket() == null ? choice.packagedQuestion() : Optional.empty();
            return Flux.fromIterable(owners)
                    .filter(withDocuments::contains)
                    .map(owner -> new DocumentSearch(documents, owner, context))
                    .flatMapSequential(search -> search.answer(question, forPassages)
                            .switchIfEmpty(Mono.defer(() -> costOfReport(enquiry, search, plan)))
                            .switchIfEmpty(Mono.justOrEmpty(packaged)
                                    .flatMap(usual -> insteadOfPackaged(enquiry, usual, search)))
                            .switchIfEmpty(Mono.defer(() -> search.unsurePrice(question))))
                    .collectList()
                    .flatMapMany(quoted -> forWhole.flatMap(
                                    cleared -> model.answer(question.bare(), choice.knowledge(), quoted, cleared))
                            .flux()
                            .switchIfEmpty(Flux.fromIterable(quoted)))
                    .mapNotNull(answer -> given.unlessRepeated(enquiry.text(), answer))
                    .collectList()
                    .map(answers -> Map.entry(enquiry.text(), answers));
        });
    }

    private static Optional<Utility> utilityAskedAbout(Command command) {
        return command instanceof GeneralCommand.Outage outage
                        && (outage.kind() == GeneralCommand.Outage.Kind.ASK
                                || outage.kind() == GeneralCommand.Outage.Kind.MENTION_OR_DENY)
                ? Optional.ofNullable(outage.utility())
                : Optional.empty();
    }

    /** An office may have uploaded the notice of an outage. That lacks the words of 几点来电, so the usual question is tried too. */
    private static Mono<FoundAnswer> aboutOutage(
            Utility utility, DocumentSearch search, Plan plan, MessageContext context) {
        NotificationTexts texts = context.release().notices();
        String title = texts.render("outage-" + utility.code() + "-title", Map.of());
        return Flux.just(plan.text(), texts.render("outage-question", Map.of("title", title)))
                // The usual question would quote the hours of another building's outage.
                .take(context.read(plan.text(), "").words().analysis().place().named() ? 1 : 2)
                .concatMap(words -> search.quotation(
                        EstateQuestion.of(Enquiry.of(words, ""), context).bare()))
                .next();
    }

    /** 修一下多少钱 takes its subject from the report that it stands beside. */
    private static Mono<FoundAnswer> costOfReport(Enquiry enquiry, DocumentSearch search, Plan plan) {
        boolean asked = plan.decisions().stream()
                .flatMap(decision -> decision.commands().stream())
                .anyMatch(command -> command instanceof GeneralCommand.AnswerQuestions side
                        && side.withReport()
                        && side.questions().contains(new AskedQuestion(enquiry.words(), AskedQuestion.Topic.COST)));
        String opening = plan.situation()
                .dialogQuestion()
                .filter(open -> !plan.likely().has(DialogCommand.Start.class))
                .map(OpenQuestion.OfDialog::opening)
                .orElse(plan.text());
        Enquiry.AboutTicket report = new Enquiry.AboutTicket("cost", opening, Map.of());
        return asked ? search.quotation(new Enquiry(enquiry.words(), "", report)) : Mono.empty();
    }

    /**
     * A document that answers a packaged entry's question replaces that entry, also for 新农合怎么交, whose words it lacks. A question
     * for an amount or a time goes to staff then, because the national figure may not be the local one.
     */
    private static Mono<FoundAnswer> insteadOfPackaged(Enquiry enquiry, String usual, DocumentSearch search) {
        boolean figure = QuestionSubject.asksForFigure(enquiry.words());
        return figure || QuestionSubject.asksHow(enquiry.words())
                ? search.quotation(Enquiry.of(usual, ""))
                        .map(found -> figure ? FoundAnswer.REJECTED.withOwner(found.owner()) : found)
                : Mono.empty();
    }

    /** Emergencies cannot wait, and what is said to staff or in confidence does not leave the program. */
    private Mono<Clearance> clearance(Plan plan, MessageContext context) {
        Situation situation = plan.situation();
        if (context.mayBeForStaff(situation)
                || context.isEmergency(plan.text())
                || ModelGuard.withholds(situation, context.read(plan.text(), ""))
                || plan.decisions().stream().anyMatch(decision -> ModelGuard.withholds(situation, decision))) {
            return Mono.empty();
        }
        return senders.of(context, situation).map(background -> new Clearance(background.withMessage(plan.text())));
    }

    private static boolean isAboutTicket(Command command) {
        return command instanceof FollowUpCommand.AskAbout ask && ABOUT_TICKET.containsKey(ask.reply());
    }

    /** Returns the words that a command would have a script look up, or add to an enquiry that waits for staff. */
    private static Optional<String> question(Command command, Plan plan) {
        if (command instanceof GeneralCommand.Ask ask) {
            return Optional.of(ask.question().text());
        }
        if (command instanceof GeneralCommand.AnswerIfKnown ask) {
            return Optional.of(ask.question());
        }
        if (command instanceof DialogCommand.Answer answer) {
            return plan.situation()
                    .askingScript()
                    .filter(Script::answersQuestions)
                    .flatMap(_ -> plan.situation().dialogQuestion())
                    .map(asked -> asked.isForPlace()
                            ? openQuestion(plan)
                            : answer.words().text());
        }
        if (command instanceof DialogCommand.Start start) {
            return plan.situation()
                    .scripts()
                    .named(start.script())
                    .filter(script ->
                            script.answersQuestions() && !plan.readings().get(0).isExact())
                    .map(script -> start.request().text());
        }
        return command instanceof FollowUpCommand.Comment comment
                        && plan.readings().stream()
                                .limit(1)
                                .flatMap(best -> best.labels().stream())
                                .anyMatch(label -> label.verb() == Verb.ASK
                                        && label.words().equals(comment.words().text()))
                ? Optional.of(comment.words().text())
                : Optional.empty();
    }

    /** Returns the question that waits for its estate: the one that the script has asked for, or else the first message. */
    private static String openQuestion(Plan plan) {
        DialogFrame frame = Objects.requireNonNull(plan.situation().dialog().top());
        String asked = frame.answers().getOrDefault("question", Answer.NOTHING).text();
        return asked.isEmpty() ? frame.opening().text() : asked;
    }

    /** Returns empty if the office has written an answer for the ticket's category, which comes first. */
    private Mono<Enquiry> enquiry(Command command, Plan plan, MessageContext context) {
        if (command instanceof FollowUpCommand.AskAbout ask) {
            return actions.execute(new DialogAction.FindTicket(ask.ticket().number()), context)
                    .map(found -> found.values())
                    .filter(values -> !values.isEmpty()
                            && values.getOrDefault(ABOUT_TICKET.get(ask.reply()), "")
                                    .isEmpty())
                    .map(values -> new Enquiry(
                            ask.words().text(),
                            "",
                            new Enquiry.AboutTicket(ask.reply(), ask.ticket().words(), facts(values))));
        }
        return Mono.justOrEmpty(question(command, plan)
                .map(words -> Enquiry.of(words, context.before().question())));
    }

    private static Map<String, String> facts(Map<String, String> variables) {
        Map<String, String> facts = new TreeMap<>();
        FACTS.forEach(name -> facts.put(name, variables.getOrDefault("ticket." + name, "")));
        facts.values().removeIf(String::isEmpty);
        return facts;
    }
}
