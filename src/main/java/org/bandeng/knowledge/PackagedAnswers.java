package org.bandeng.knowledge;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bandeng.community.settings.Office;
import org.bandeng.community.settings.OfficeFacts;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.nlu.question.Faq;
import org.bandeng.nlu.question.QuestionSubject;
import org.bandeng.publishing.ShippedDialogs;

/** Decides whether an entry of {@code faq.yaml} fits the question and the office that speaks. */
public record PackagedAnswers(OfficeFacts facts) {

    private static final String SHIPPED = ShippedDialogs.text("faq.yaml");
    private static final Pattern SENTENCE_END = Pattern.compile("(?<=[。；])");
    private static final Pattern ASK_THE_PROPERTY = Pattern.compile("[问找]物业");

    /** Returns the entry as it may be said; empty if staff should answer instead. */
    public Optional<Faq.Entry> fit(Faq.Entry entry, String question) {
        if (QuestionForms.isProtest(question)) {
            return Optional.empty();
        }
        if (!entry.answer().lines().allMatch(SHIPPED::contains)) {
            // The office has rewritten it.
            return Optional.of(entry);
        }
        return isOnlyKnownLocally(entry, question) ? Optional.empty() : inSpeakersVoice(entry);
    }

    private boolean isOnlyKnownLocally(Faq.Entry entry, String question) {
        List<EverydayQuestions.Detail> details = EverydayQuestions.detailsIn(question);
        boolean otherOffice = EverydayQuestions.officesIn(question).stream().anyMatch(named -> named != facts.own());
        return EverydayQuestions.factsIn(question).stream().anyMatch(EverydayQuestions::isLocal)
                || EverydayQuestions.asksRepairPhone(question)
                || (!details.isEmpty() && EverydayQuestions.addressesOffice(question))
                || (QuestionForms.PRICE.occurIn(question)
                        && !QuestionSubject.asksHow(question)
                        && !FoundAnswer.statesPrice(entry.answer()))
                || (otherOffice && entry.answer().contains("{community.name}"));
    }

    /** The property office sends nobody to itself. An answer that begins so says nothing. */
    private Optional<Faq.Entry> inSpeakersVoice(Faq.Entry entry) {
        if (!facts.speakers().contains(Office.PROPERTY)) {
            return Optional.of(entry);
        }
        List<String> sentences = SENTENCE_END.splitAsStream(entry.answer()).toList();
        List<String> kept = sentences.stream()
                .filter(ASK_THE_PROPERTY.asPredicate().negate())
                .toList();
        return kept.contains(sentences.get(0))
                ? Optional.of(entry.withAnswer(String.join("", kept)))
                : Optional.empty();
    }
}
