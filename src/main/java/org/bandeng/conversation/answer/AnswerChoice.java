package org.bandeng.conversation.answer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.Place;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.Office;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.Variables;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.knowledge.OfficeAnswers;
import org.bandeng.knowledge.PackagedAnswers;
import org.bandeng.nlu.Analysis;
import org.bandeng.nlu.passage.Passage;
import org.bandeng.nlu.passage.PassageIndex;
import org.bandeng.nlu.passage.Passages;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.nlu.question.Faq;
import org.bandeng.nlu.question.OfficeFollowUp;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.publishing.EnglishCategories;

/**
 * Chooses the answer to a question. The office's word comes first: its own FAQ entry, a document, an everyday fact. Then comes the
 * packaged entry, or the part of the last answer that a follow-up asks about. Pure.
 */
public final class AnswerChoice {

    private static final Pattern CLAUSE_END = Pattern.compile("[，；]");

    private final Enquiry enquiry;
    private final MessageContext context;
    private final OfficeSettings office;
    private final OfficeAnswers facts;
    private final GivenAnswers given;
    private final Optional<Faq.Entry> entry;
    private final Optional<Faq.Entry> earlierEntry;

    public AnswerChoice(Enquiry enquiry, MessageContext context, OfficeSettings office, Instant now) {
        this.enquiry = enquiry;
        this.context = context;
        this.office = office;
        this.facts = new OfficeAnswers(
                office,
                context.release(),
                context.reader().now(),
                context.directory().ofKind(Place.Kind.COMPOUND));
        this.given = context.before().answersGiven(now);
        this.entry = entryFor(enquiry.text());
        this.earlierEntry = enquiry.isFollowUp() ? entryFor(enquiry.first()) : Optional.empty();
    }

    private Optional<Faq.Entry> entryFor(String question) {
        Variables variables = context.variables(office);
        return context.reader()
                .understanding()
                .findFaqEntry(context.reader().mask(question))
                .flatMap(found ->
                        found.own() ? Optional.of(found) : new PackagedAnswers(office.facts()).fit(found, question))
                .flatMap(found -> DialogRelease.filled(found, variables));
    }

    /** Returns empty if the question must go to staff. */
    public Optional<FoundAnswer> choose() {
        return isRejected() ? beforeDocuments() : officesWord().or(this::packaged);
    }

    /** Returns whether the documents cover a part of the question without a sure answer. Others might contradict them. */
    public boolean isRejected() {
        return context.understood().answers().keySet().stream()
                .filter(enquiry.text()::contains)
                .anyMatch(context.understood()::hasRejectedAnswerTo);
    }

    /** Returns what the office itself has written, in whatever form. */
    public Optional<FoundAnswer> officesWord() {
        if (isRejected()) {
            return beforeDocuments();
        }
        return beforeDocuments()
                .or(() -> context.understood().answerTo(enquiry.text()))
                .or(this::details)
                .or(() -> facts.facts(factsAsked(), enquiry.words()))
                .or(this::factInsteadOfEntry);
    }

    /** The FAQ knows more wordings of some everyday questions, but its answer is only the general one. */
    private Optional<FoundAnswer> factInsteadOfEntry() {
        return entry.filter(found ->
                        !found.own() && !enquiry.isFollowUp() && factsAsked().isEmpty())
                .flatMap(found ->
                        facts.facts(EverydayQuestions.factsIn(found.questions().get(0)), enquiry.words()));
    }

    /** Returns the answer that the office has written for this very question. */
    public Optional<FoundAnswer> beforeDocuments() {
        return entry.filter(Faq.Entry::own)
                .flatMap(own -> wholeEntry())
                .or(() -> details().filter(any -> followUp().isEmpty() && facts.hasEntered(enquiry.words(), around())));
    }

    /** Returns the first wording of the packaged entry that would answer if no document did. */
    Optional<String> packagedQuestion() {
        return entry.filter(found ->
                        !enquiry.isFollowUp() && !found.own() && officesWord().isEmpty())
                .map(found -> found.questions().get(0));
    }

    /** Returns whether the answer is a sentence of the bot about an office, which needs no source. */
    public boolean isDetail(FoundAnswer answer) {
        return details().filter(answer::equals).isPresent();
    }

    private Optional<FoundAnswer> details() {
        if (context.isEnglish()) {
            Analysis.Guess asked =
                    context.reader().understanding().categories(enquiry.words()).get(0);
            return facts.allDetails()
                    .filter(any -> asked.category().equals(EnglishCategories.OFFICE) && asked.isSure());
        }
        Optional<OfficeFollowUp> followUp = followUp();
        if (followUp.isPresent()) {
            OfficeFollowUp asked = followUp.get();
            return facts.facts(factsAsked().contains(Fact.NIGHT_REPAIRS) ? List.of(Fact.NIGHT_REPAIRS) : List.of())
                    .or(() -> facts.details(asked.details(), officesOf(asked), asked.words()));
        }
        return enquiry.isFollowUp() && !EverydayQuestions.addressesOffice(enquiry.text())
                ? Optional.empty()
                : facts.details(enquiry.words(), around());
    }

    private Optional<OfficeFollowUp> followUp() {
        return OfficeFollowUp.read(enquiry.earlier(), enquiry.words());
    }

    /** 周末能办吗 is about the office that the last answer named. If that named none, only a plain question means the speakers. */
    private List<Office> officesOf(OfficeFollowUp asked) {
        String first = enquiry.first();
        boolean plain = !EverydayQuestions.detailsIn(first).isEmpty();
        Optional<Faq.Entry> answered = earlierEntry.filter(any -> !plain);
        String told = answered.filter(Faq.Entry::own)
                .map(Faq.Entry::answer)
                .or(() -> facts.facts(EverydayQuestions.factsIn(enquiry.earlier()))
                        .map(FoundAnswer::text))
                .or(() -> answered.map(Faq.Entry::answer))
                .orElse("");
        return Stream.of(asked.offices(), EverydayQuestions.officesIn(told), EverydayQuestions.officesIn(first))
                .filter(named -> !named.isEmpty())
                .findFirst()
                .orElseGet(() ->
                        plain || !EverydayQuestions.detailsIn(asked.words()).isEmpty()
                                ? office.facts().speakers()
                                : List.of());
    }

    private String around() {
        return enquiry.earlier() + " " + context.understood().text();
    }

    /** A follow-up may take its subject from the question before: 物业费多少钱, then 在哪交. */
    private List<Fact> factsAsked() {
        if (QuestionForms.isProtest(enquiry.words())) {
            return List.of();
        }
        List<Fact> own = EverydayQuestions.factsIn(enquiry.words());
        List<Fact> before = EverydayQuestions.factsIn(enquiry.earlier());
        return !own.isEmpty()
                ? own
                : EverydayQuestions.factsIn(enquiry.text()).stream()
                        .filter(fact -> !before.contains(fact))
                        .filter(fact -> fact != Fact.NIGHT_REPAIRS || followUp().isPresent())
                        .toList();
    }

    /** After an answer from the facts, a packaged entry might contradict it. */
    private Optional<FoundAnswer> packaged() {
        Optional<Faq.Entry> fact = facts.facts(EverydayQuestions.factsIn(enquiry.earlier()))
                .filter(any -> earlierEntry.filter(Faq.Entry::own).isEmpty())
                .map(told -> new Faq.Entry(List.of(enquiry.earlier()), told.text(), told.source()));
        return fact.isPresent()
                ? fact.flatMap(this::partOf)
                : wholeEntry().or(() -> earlierEntry.or(() -> entry).flatMap(this::partOf));
    }

    private Optional<FoundAnswer> wholeEntry() {
        return entry.filter(found -> !entry.equals(earlierEntry))
                .map(found -> new FoundAnswer(found.answer(), found.source()))
                .filter(this::isNew);
    }

    /** A sentence keeps its conditions, so a clause is taken only if the resident has had its sentence. */
    private Optional<FoundAnswer> partOf(Faq.Entry told) {
        return find(told, Passages.sentences(told.answer()))
                .flatMap(sentence -> isNew(sentence) && !sentence.text().equals(told.answer())
                        ? Optional.of(sentence)
                        : find(told, List.of(CLAUSE_END.split(sentence.text())))
                                .filter(clause -> !clause.text().equals(sentence.text()))
                                .map(clause -> new FoundAnswer(
                                        clause.text().endsWith("。") ? clause.text() : clause.text() + "。",
                                        clause.source()))
                                .filter(this::isNew));
    }

    private Optional<FoundAnswer> find(Faq.Entry told, List<String> parts) {
        // The parts do not repeat their subject, which the question may name.
        String subject = told.questions().get(0);
        return new PassageIndex(parts.stream()
                        .map(part -> new Passage(subject, "", part))
                        .toList())
                .findFollowUp("", enquiry.words())
                .map(Passage::text)
                .filter(parts::contains)
                .map(part -> new FoundAnswer(part, told.source()));
    }

    private boolean isNew(FoundAnswer answer) {
        return given.allow(enquiry.text(), answer);
    }
}
