package org.bandeng.interpreter.english;

import java.util.Optional;
import java.util.stream.Stream;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.FollowUpCommand;
import org.bandeng.interpreter.command.GeneralCommand;

/** Reads the English phrases that need no model. */
public record EnglishPhrases(Situation situation, Message message) {

    public Optional<Command> read() {
        if (!message.isEnglish()) {
            return Optional.empty();
        }
        if (isOnly("person", "staff")) {
            return Optional.of(new GeneralCommand.RequestPerson(message.words()));
        }
        if (isOnly("status") && !situation.isInDanger()) {
            return Optional.of(new GeneralCommand.ListTickets(message.words()));
        }
        return situation.reported().stream()
                .limit(1)
                .filter(ticket -> ticket.isFinished()
                        && isOnly("not-fixed")
                        && situation.dialogQuestion().isEmpty())
                .findFirst()
                .map(ticket -> new FollowUpCommand.NotFixed(ticket, true, message.words()));
    }

    private boolean isOnly(String... lists) {
        EnglishWords words =
                new EnglishWords(situation.texts(), message.reader().directory());
        String rest = String.join(" ", words.without(message.text(), lists).words());
        return Stream.of(lists).anyMatch(list -> words.has(list, message.text()))
                && words.without(rest, "opening", "courtesy").isEmpty();
    }
}
