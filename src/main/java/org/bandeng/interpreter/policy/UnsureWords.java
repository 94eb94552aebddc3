package org.bandeng.interpreter.policy;

import java.util.Set;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.command.CorrectionCommand;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.Verb;

/** Shows staff the words that the bot has only noted, although they may ask for more. They wait until staff reply or end the ticket. */
record UnsureWords(Turn turn, Situation situation, Clause said, Decision decision) {

    /** A note does all that these ask for. */
    private static final Set<Verb> TELLING = Set.of(
            Verb.START,
            Verb.COMMENT,
            Verb.ADD_DETAIL,
            Verb.ANSWER,
            Verb.CORRECT,
            Verb.SKIP,
            Verb.REPEAT_QUESTION,
            Verb.UNCLEAR,
            Verb.SET_CONTACT);

    Decision apply() {
        return isOnlyNoted() && (mayBeCommand() || mayBeFurtherMatter() || new OtherMatterHint(turn).namesOtherFault())
                ? decision.withLast(GeneralCommand.PassOn.BESIDE_NOTE)
                : decision;
    }

    private boolean isOnlyNoted() {
        return !turn.withStaff()
                && decision instanceof Decision.Execute
                && decision.named().noneMatch(KnownTicket::isAssigned)
                && decision.all(command -> command.is(
                        FollowUpCommand.Comment.class,
                        DialogCommand.AddDetail.class,
                        CorrectionCommand.ReplaceCategory.class));
    }

    private boolean mayBeCommand() {
        // An assignee who waits for the words reads them.
        return decision.named().noneMatch(ticket -> ticket.lastWord() == KnownTicket.LastWord.ASSIGNEES)
                && turn.readings().best().stream()
                        .flatMap(best -> best.labels().stream())
                        // Before anybody could act, a doubtful urging is the plea that closes a story.
                        .filter(label -> label.verb() != Verb.URGE
                                || turn.as(StoryRule::new).ticket().isEmpty())
                        .anyMatch(label ->
                                label.isAside() || label.kind().equals("chat") || !TELLING.contains(label.verb()));
    }

    /** The sender hears of 另一件事 only once, so a further matter must not depend on their saying it. */
    private boolean mayBeFurtherMatter() {
        Situation.Latest latest = situation.latest();
        return latest != null
                && !latest.story().isEmpty()
                && !latest.otherMatter().isEmpty()
                && turn.isInStory()
                && new OtherMatterHint(turn).suggestsOther();
    }
}
