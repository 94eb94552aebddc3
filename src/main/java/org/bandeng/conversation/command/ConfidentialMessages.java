package org.bandeng.conversation.command;

import java.util.List;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.text.Markup;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Recognizes the messages that must not leave the program. It decides before a command has run, and a statement can be worded in
 * any way, so it goes mainly by the sender.
 */
@Component
public class ConfidentialMessages {

    private final List<ChatCommand> commands;
    private final List<ConfidentialSenders> senders;
    private final StaffRepository staff;

    ConfidentialMessages(List<ChatFeature> features, List<ConfidentialSenders> senders, StaffRepository staff) {
        this.commands = features.stream()
                .flatMap(feature -> feature.commands().stream())
                // Staff are excluded as senders, and their commands may match any text.
                .filter(command ->
                        command.hasFlag(ChatCommand.Flag.CONFIDENTIAL) && !command.hasFlag(ChatCommand.Flag.STAFF))
                .toList();
        this.senders = List.copyOf(senders);
        this.staff = staff;
    }

    /** Returns whether a text is typed like a confidential command, such as the code of a mediation. */
    public boolean isConfidentialCommand(String words) {
        String line = Markup.strip(words).strip();
        return commands.stream()
                .anyMatch(command -> command.parseArguments(line).isPresent());
    }

    /** Returns whether anything that a resident writes may be confidential. Staff write visit notes, minutes and work notes. */
    public Mono<Boolean> writesInConfidence(ResidentId resident) {
        return Flux.fromIterable(senders)
                .concatMap(feature -> feature.includes(resident))
                .concatWith(staff.findByResident(resident).hasElement())
                .any(Boolean::booleanValue);
    }
}
