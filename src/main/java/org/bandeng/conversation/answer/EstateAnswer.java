package org.bandeng.conversation.answer;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.LocalFacts;
import org.bandeng.community.Owner;
import org.bandeng.community.Place;
import org.bandeng.community.settings.Fact;
import org.bandeng.community.settings.Office;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.conversation.MessageContext;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.EstateKnowledge;
import org.bandeng.knowledge.EstateKnowledge.Item;
import org.bandeng.knowledge.FoundAnswer;
import org.bandeng.knowledge.NamedOwners;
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
import org.jspecify.annotations.Nullable;

/**
 * Chooses the answer to a question in one estate. The nearest owner's word comes first, and of that its FAQ entry, a document, an
 * everyday fact. Then comes the packaged entry, or the part of the last answer that a follow-up asks about. Pure.
 */
final class EstateAnswer {

    private static final Pattern CLAUSE_END = Pattern.compile("[，；]");

    private final EstateQuestion question;
    private final Enquiry enquiry;
    private final @Nullable Place estate;
    private final MessageContext context;
    private final OfficeSettings office;
    private final LocalFacts local;
    private final OfficeAnswers facts;
    private final GivenAnswers given;
    private final Optional<OwnedEntry> owned;
    private final Optional<Faq.Entry> entry;
    private final Optional<Faq.Entry> earlierEntry;

    private record OwnedEntry(Faq.Entry entry, Owner owner) {}

    /** The estate is null if the directory lacks it. */
    EstateAnswer(
            EstateQuestion question,
            @Nullable Place estate,
            MessageContext context,
            OfficeSettings office,
            Instant now) {
        this.question = question;
        this.enquiry = question.bare();
        this.estate = estate;
        this.context = context;
        this.office = office;
        this.local = new LocalFacts(office, context.owners(), estate);
        this.facts =
                new OfficeAnswers(local, context.release(), context.reader().now());
        this.given = context.before().answersGiven(now);
        this.owned = entryFor(Enquiry::text);
        this.entry = owned.map(OwnedEntry::entry);
        this.earlierEntry = enquiry.isFollowUp() ? entryFor(Enquiry::first).map(OwnedEntry::entry) : Optional.empty();
    }

    private Optional<OwnedEntry> entryFor(Function<Enquiry, String> part) {
        Map<Owner, Set<Faq.Entry>> written = new NamedOwners(context.release(), context.owners()).entries();
        return context.owners().at(estate).stream()
                .filter(owner -> owner.isEverybody() || written.containsKey(owner))
                .flatMap(owner -> question.wordingsFor(owner, estate).stream()
                        .map(part)
                        .flatMap(words -> find(words, written.getOrDefault(owner, Set.of())).stream())
                        .filter(found -> found.own() || owner.isEverybody())
                        .map(found -> new OwnedEntry(found, owner)))
                .findFirst();
    }

    private Optional<Faq.Entry> find(String words, Set<Faq.Entry> own) {
        return context.reader()
                .understanding()
                .findFaqEntry(context.reader().mask(words), own)
                .flatMap(found ->
                        found.own() ? Optional.of(found) : new PackagedAnswers(office.facts()).fit(found, words))
                .flatMap(found -> DialogRelease.filled(found, context.variables(local)));
    }

    /** Returns empty or a rejected answer if the question must go to staff. */
    Optional<FoundAnswer> choose() {
        return officesWord().or(() -> nearest(packaged().stream()));
    }

    /** Returns what the office itself has written, in whatever form. It is a rejected answer if the documents give no sure one. */
    Optional<FoundAnswer> officesWord() {
        return nearest(Stream.of(
                        written(),
                        fromDocuments(),
                        details().stream(),
                        facts.facts(factsAsked(), enquiry.words()).stream(),
                        factInsteadOfEntry().stream(),
                        unsurePrices())
                .flatMap(Function.identity()));
    }

    /** Marks the owners whose FAQ has a price for a fact that is asked for, in a wording that may be too different to match. */
    private Stream<FoundAnswer> unsurePrices() {
        List<Fact> asked = factsAsked();
        Map<Owner, Set<Faq.Entry>> written = new NamedOwners(context.release(), context.owners()).entries();
        LocalDate today = context.reader().now().toLocalDate();
        return context.owners().at(estate).stream()
                .filter(owner -> !asked.isEmpty() && !owner.isEverybody())
                .filter(owner -> written.getOrDefault(owner, Set.of()).stream()
                        .anyMatch(own -> own.isValidOn(today)
                                && isAboutAny(own, asked)
                                && FoundAnswer.statesPrice(own.answer())))
                .map(FoundAnswer.UNSURE_PRICE::withOwner);
    }

    private static boolean isAboutAny(Faq.Entry entry, List<Fact> facts) {
        return entry.questions().stream()
                .flatMap(wording -> EverydayQuestions.factsIn(wording).stream())
                .anyMatch(facts::contains);
    }

    /** If the documents cover a part of the question without a sure answer, others might contradict them. */
    private Stream<FoundAnswer> fromDocuments() {
        Map<String, List<FoundAnswer>> found = context.understood().answers();
        String asked = question.asked().text();
        return Stream.concat(
                found.entrySet().stream()
                        .filter(part -> asked.contains(part.getKey()))
                        .flatMap(part -> part.getValue().stream())
                        .filter(FoundAnswer::isRejected),
                found.getOrDefault(asked, List.of()).stream());
    }

    private Optional<FoundAnswer> nearest(Stream<FoundAnswer> answers) {
        return context.estates().nearest(estate, enquiry.text(), answers);
    }

    /** The FAQ knows more wordings of some everyday questions, but its answer is only the general one. */
    private Optional<FoundAnswer> factInsteadOfEntry() {
        return entry.filter(_ -> !enquiry.isFollowUp() && factsAsked().isEmpty())
                .filter(found -> !found.own())
                .flatMap(found ->
                        facts.facts(EverydayQuestions.factsIn(found.questions().get(0)), enquiry.words()));
    }

    /** Returns the answers that the office has written for this very question. They come before their owner's documents. */
    private Stream<FoundAnswer> written() {
        return Stream.concat(
                ownEntry().stream(),
                details().filter(_ -> followUp().isEmpty() && facts.hasEntered(enquiry.words(), around())).stream());
    }

    private Optional<FoundAnswer> ownEntry() {
        return entry.filter(Faq.Entry::own)
                .flatMap(_ -> entryAsAnswer())
                .map(answer -> given.unlessRepeated(question.asked().text(), answer));
    }

    /** Returns what a language model is told beside the documents. */
    EstateKnowledge knowledge() {
        List<Owner> owners = context.owners().at(estate);
        Map<Owner, Set<Faq.Entry>> written = new NamedOwners(context.release(), context.owners()).entries();
        Stream<Item> ownEntries = owners.stream()
                .flatMap(owner -> context.release().faq().entries().stream()
                        .filter(written.getOrDefault(owner, Set.of())::contains)
                        .flatMap(own -> DialogRelease.filled(own, context.variables(local)).stream())
                        .map(own -> itemOf(new OwnedEntry(own, owner))));
        Stream<Item> matched = Stream.of(owned, entryFor(Enquiry::first).filter(_ -> enquiry.isFollowUp()))
                .flatMap(Optional::stream)
                .map(EstateAnswer::itemOf);
        // Only the bot knows whether the office is open on the day that is asked about.
        Stream<Item> worked = Stream.of(details(), facts.facts(factsAsked()))
                .flatMap(Optional::stream)
                .map(answer -> Item.of("", answer));
        return new EstateKnowledge(
                owners,
                Stream.concat(facts.all(), ownEntries).toList(),
                Stream.concat(worked, matched).toList());
    }

    private static Item itemOf(OwnedEntry found) {
        Faq.Entry entry = found.entry;
        return Item.of(
                entry.questions().getFirst(), new FoundAnswer(entry.answer(), entry.source(), false, found.owner));
    }

    /** Returns the owners whose documents would come before any such answer. */
    Stream<Owner> ownersToSearch() {
        Optional<Owner> answered = nearest(written()).map(FoundAnswer::owner);
        return context.owners().at(estate).stream().takeWhile(owner -> !answered.equals(Optional.of(owner)));
    }

    /** Returns the first wording of the packaged entry that would answer if no document did. */
    Optional<String> packagedQuestion() {
        return entry.filter(found ->
                        !enquiry.isFollowUp() && !found.own() && officesWord().isEmpty())
                .map(found -> found.questions().get(0));
    }

    boolean isDetail(FoundAnswer answer) {
        return details().filter(detail -> detail.text().equals(answer.text())).isPresent();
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
                : entryAsAnswer()
                        .filter(this::isNew)
                        .or(() -> earlierEntry.or(() -> entry).flatMap(this::partOf));
    }

    private Optional<FoundAnswer> entryAsAnswer() {
        return owned.filter(_ -> !entry.equals(earlierEntry))
                .map(found -> new FoundAnswer(found.entry.answer(), found.entry.source(), false, found.owner));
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
        return given.allow(question.asked().text(), answer);
    }
}
