package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.chinese.Amounts;
import org.bandeng.chinese.Clauses;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.SubjectStack;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobChoice;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.JobText;
import org.bandeng.interpreter.command.ToResident;
import org.bandeng.nlu.JobNews;

/** Reads a repairer's choice under a note, and the amounts that he names exactly: 报价 45 换角阀, or a bare 260. */
record JobChoiceReader(Situation situation, Message message) {

    private static final Pattern WITH_REFERENCE =
            Pattern.compile("(.*?)(" + JobChoice.REFERENCE + ")?", Pattern.DOTALL);
    private static final Pattern QUOTE = Pattern.compile("报价(?=[\\s:：,，0-9])[\\s:：,，]*(.{1,200})", Pattern.DOTALL);
    private static final int LONGEST_ANSWER = 20;

    Optional<Command> read() {
        return choice().or(this::askedAmount).or(this::typedQuote).or(this::bareNumber);
    }

    private Optional<Command> choice() {
        Matcher typed = WITH_REFERENCE.matcher(message.text());
        if (!typed.matches()) {
            return Optional.empty();
        }
        String reference = message.tap().matches(JobChoice.REFERENCE)
                ? message.tap()
                : Objects.requireNonNullElse(typed.group(2), "");
        // Typed in answer to another question, 修好了 means what it always has.
        boolean free = message.tap().isEmpty()
                && situation.dialogQuestion().isEmpty()
                && !situation.jobs().isEmpty();
        return Stream.of(JobChoice.values())
                .filter(choice -> choice.caption(situation.texts()).equals(typed.group(1)))
                .filter(choice -> !reference.isEmpty()
                        || (free
                                && (choice != JobChoice.DONE
                                        || situation.confirmation().isEmpty())))
                .findFirst()
                .map(choice -> new GeneralCommand.Work(choice.action(), "", reference, true));
    }

    /** Reads the answer to 多少钱, or another amount in place of a yes to a payment. */
    private Optional<Command> askedAmount() {
        String text = message.text();
        return situation
                .confirmation(Confirmation.Kind.WORK)
                .filter(asked -> asked.detail().equals(JobSteps.QUOTE)
                        ? Amounts.isBare(text) || (text.length() <= LONGEST_ANSWER && JobNews.in(text) == JobNews.QUOTE)
                        : asked.detail().equals(JobSteps.PAID)
                                && Clauses.of(text).stream()
                                        .allMatch(clause -> Amounts.isBare(clause) || YesNo.isNo(clause)))
                .filter(_ -> Amounts.in(
                                text, JobText.among(situation.jobs(), text).isName())
                        .isPresent())
                .map(asked -> new GeneralCommand.Work(
                        asked.detail(),
                        asked.tickets().getFirst(),
                        text,
                        true,
                        asked.detail().equals(JobSteps.QUOTE) ? asked.told() : ""));
    }

    /** 报价260 他嫌贵 only tells of a quote. */
    private Optional<Command> typedQuote() {
        return Optional.of(QUOTE.matcher(message.text()))
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .flatMap(words -> Optional.of(names().isEmpty() ? openJobs() : names())
                        .filter(jobs -> jobs.size() == 1)
                        .map(List::getFirst)
                        .filter(job -> JobText.about(job.number(), job.place(), words)
                                        .asMessage()
                                        .equals(words)
                                && !ToResident.speaksOfThem(words))
                        .map(job -> new GeneralCommand.Work(JobSteps.QUOTE, job.number(), words, true)));
    }

    /** A bare number is about the job in talk, unless it names a ticket. If it could be a ticket's, it must answer the resident.
     * After closing, it is the payment. */
    private Optional<Command> bareNumber() {
        String text = message.text();
        boolean mayBeTicket = text.matches("[0-9]{4,9}");
        if (!(mayBeTicket || Amounts.isBare(text))
                || situation.dialogQuestion().isPresent()
                || situation.tickets().stream()
                        .anyMatch(ticket -> ticket.number().equals(text))
                || !names().isEmpty()) {
            return Optional.empty();
        }
        return SubjectStack.of(situation, message)
                .job()
                .filter(job -> !mayBeTicket
                        || (job.lastWord() == KnownTicket.LastWord.OURS && job.status() == KnownTicket.Status.ACCEPTED))
                .filter(job -> job.isOpen() || mayBePayment())
                .map(job -> new GeneralCommand.Work(
                        job.isOpen() ? JobSteps.TELL_RESIDENT : JobSteps.PAID, job.number(), text, true));
    }

    /** Nothing has asked for a sum, so neither an emergency number nor a job's room is one. */
    private boolean mayBePayment() {
        return message.alarm().isEmpty()
                && JobText.among(situation.jobs(), message.text()).hasAmount();
    }

    private List<KnownTicket> names() {
        return new JobNames(situation, message).in(message.text(), openJobs());
    }

    private List<KnownTicket> openJobs() {
        return situation.jobs().stream().filter(KnownTicket::isOpen).toList();
    }
}
