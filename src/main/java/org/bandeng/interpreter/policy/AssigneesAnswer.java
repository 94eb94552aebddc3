package org.bandeng.interpreter.policy;

import java.util.List;
import java.util.Optional;
import org.bandeng.interpreter.Confirmation;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.Subject;
import org.bandeng.interpreter.clause.Assent;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.QuestionReader;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.EmergencyCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobText;
import org.jspecify.annotations.Nullable;

/** An assignee who has named a price waits for the answer, so it reaches them whole, also if the bot could answer a part of it: 换吧，钱怎么给. */
record AssigneesAnswer(Turn turn, Situation situation, Clause said, Decision decision) {

    /** The command that takes a reporter's words while their quote is open. */
    private static final String ABOUT_QUOTE = "quote-words";

    private static final int LONGEST_BID = 10;
    private static final int SHORTEST_NUMBER = 4;

    Turn apply() {
        Decision whole = asOneQuestion()
                .or(this::withQuestion)
                .or(this::aboutQuote)
                .or(this::haggled)
                .orElseGet(this::asWhole);
        return turn.withDecision(whole)
                .attempting(quoted().filter(ticket -> staysWithQuote(ticket, whole)).map(this::toQuote).stream()
                        .toList());
    }

    private Decision toQuote(KnownTicket ticket) {
        return Decision.of(new GeneralCommand.Feature(
                ABOUT_QUOTE,
                GeneralCommand.Feature.Trigger.LEARNED,
                Long.parseLong(ticket.number()),
                said.text(),
                "",
                ""));
    }

    /** A quote outlasts the day for which its message is the subject. */
    private Optional<KnownTicket> quoted() {
        List<KnownTicket> open =
                situation.reported().stream().filter(KnownTicket::quoted).toList();
        if (turn.subject() instanceof Subject.OfTicket about) {
            return open.stream().filter(about.ticket()::equals).findFirst();
        }
        return Optional.of(open)
                .filter(all -> all.size() == 1 && turn.subjects().all().isEmpty() && isVerdict())
                .map(List::getFirst);
    }

    private boolean staysWithQuote(KnownTicket ticket, Decision whole) {
        boolean otherwiseAsked = turn.isAsked()
                || situation.confirmation().isPresent()
                || !turn.message().tap().isEmpty()
                || whole.has(EmergencyCommand.class);
        // 好的 may also agree to a visit, but 同意 says more than that.
        return !otherwiseAsked
                && ((isVerdict() && !(whole.has(FollowUpCommand.Schedule.class) && said.isListed("quote-okay")))
                        || (whole instanceof Decision.Execute
                                && !turn.withStaff()
                                && onlyRemarks(whole.only(), ticket)));
    }

    /** 两百就两百吧 is no new report about fees, and 好的，快点来 does more than urge. Both get the quote's choice again. */
    private Optional<Decision> aboutQuote() {
        return quoted().filter(ticket -> decision instanceof Decision.Execute && !ticket.urgent() && !turn.isAsked())
                .filter(ticket -> decision.only() instanceof FollowUpCommand.Urge urge
                        ? urge.ticket().equals(ticket) && said.first().isListed("quote-okay")
                        : isBareBid()
                                || ((turn.startsReport() || decision.only() instanceof FollowUpCommand.Comment)
                                        && isBid(ticket)))
                .map(this::toQuote);
    }

    /** 太贵了吧，200做不做 sounds like a withdrawal, but only asks for a lower price. */
    private Optional<Decision> haggled() {
        return quoted().filter(ticket -> decision.asks(Confirmation.Kind.WITHDRAW)
                        && decision.commands().isEmpty()
                        && said.isQuestion()
                        && JobText.among(List.of(ticket), said.text()).hasAmount())
                .map(this::toQuote);
    }

    /** A bare 100 is too short for a ticket's number, and so is what they would pay. */
    private boolean isBareBid() {
        return decision.only() instanceof GeneralCommand.LookUpTicket
                && said.length() < SHORTEST_NUMBER
                && JobText.among(List.of(), said.text()).isBareAmount();
    }

    private boolean isBid(KnownTicket ticket) {
        return said.length() <= LONGEST_BID
                && !said.place().named()
                && !turn.message().mayTellOfHarm()
                && JobText.among(List.of(ticket), said.text()).isAboutMoney();
    }

    /** Whoever answers a quote with 知道了 must learn that this is no consent. */
    private boolean onlyRemarks(@Nullable Command command, KnownTicket ticket) {
        if (command instanceof FollowUpCommand.ShowStatus status) {
            // 不是都说好了吗，换吧 asks for no status.
            return status.ticket().equals(ticket) && !turn.isExact();
        }
        return command instanceof FollowUpCommand.Comment comment
                ? comment.ticket().equals(ticket) && comment.isNote()
                : command != null && turn.isSmallTalk(command) && ticket.lastWord() == KnownTicket.LastWord.ASSIGNEES;
    }

    private boolean isVerdict() {
        return said.isListed("quote-yes") || said.isListed("quote-okay") || said.isListed("quote-no");
    }

    /** 明天几点来？我上午在 is one question, and the assignee reads all of it. */
    private Optional<Decision> asOneQuestion() {
        return decision.each(FollowUpCommand.AskAbout.class)
                .filter(asked -> asked.reply().equals("when")
                        && asked.ticket().isOwn()
                        && asked.ticket().status() == KnownTicket.Status.ACCEPTED)
                .filter(asked -> decision instanceof Decision.Execute
                        && decision.all(command -> command.equals(asked)
                                || (command instanceof FollowUpCommand.Comment comment
                                        && comment.ticket().equals(asked.ticket()))))
                .findFirst()
                .map(asked -> Decision.of(new FollowUpCommand.AskAbout(asked.ticket(), asked.reply(), said.words())));
    }

    /** The bot answers 师傅来了没 by itself, but 我刚才出去买菜了 means nothing to the assignee without it. */
    private Optional<Decision> withQuestion() {
        return decision.each(FollowUpCommand.AskAbout.class)
                .filter(asked -> asked.reply().equals("registered")
                        && asked.ticket().status() == KnownTicket.Status.ACCEPTED
                        && decision instanceof Decision.Execute
                        && decision.commands().size() == 2)
                .flatMap(asked -> decision.each(FollowUpCommand.Comment.class)
                        .filter(comment -> comment.isNote() && comment.ticket().equals(asked.ticket()))
                        .map(comment -> Decision.of(
                                asked, new FollowUpCommand.Comment(comment.ticket(), comment.reply(), said.words()))))
                .findFirst();
    }

    private Decision asWhole() {
        if (!(turn.subject() instanceof Subject.OfTicket about)
                || about.ticket().lastWord() != KnownTicket.LastWord.ASSIGNEES
                || (turn.isExact() && !decision.all(turn::isSmallTalk))) {
            return decision;
        }
        boolean answers = decision instanceof Decision.Execute
                && !decision.commands().isEmpty()
                && !said.announcesMatter()
                && decision.all(command -> onlyAnswers(command, about.ticket()));
        return answers ? Decision.of(FollowUpCommand.Comment.plain(about.ticket(), said.words())) : decision;
    }

    private boolean onlyAnswers(Command command, KnownTicket ticket) {
        if (command instanceof FollowUpCommand about) {
            // 全屋都不热 urges nobody, and 80可以 names no time.
            return about.ticket().equals(ticket)
                    && about.is(
                            FollowUpCommand.Comment.class,
                            FollowUpCommand.AskAbout.class,
                            FollowUpCommand.NotFixed.class)
                    && !List.of("when", "registered", "anonymous").contains(about.reply());
        }
        if (FeatureEvidence.asks(command)) {
            return !QuestionReader.asksAboutOffice(said) && (said.parts().size() > 1 || !QuestionReader.isKnown(said));
        }
        return command instanceof GeneralCommand.Unclear
                ? !turn.message().mayTellOfHarm()
                : turn.isSmallTalk(command) && new Assent(said).isBareAnswer();
    }
}
