package org.bandeng.inbox.web;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.EnglishText;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.inbox.CannedAnswerRepository;
import org.bandeng.inbox.CannedAnswerRepository.CannedAnswer;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.chat.TicketFormatter;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

/** Chooses and fills the canned answers for one resident. Somebody who writes English is offered only English ones. */
@Component
@RequiredArgsConstructor
class QuickReplies {

    private final CannedAnswerRepository answers;
    private final TicketFormatter formatter;
    private final PlaceRepository places;
    private final MessageSource messages;

    /** Leaves out the answers about a ticket if there is none. */
    Flux<CannedAnswer> of(StaffUser user, Resident resident, @Nullable Ticket ticket) {
        return places.directory()
                .map(directory -> facts(user, resident, ticket, directory))
                .flatMapMany(facts -> answers.findForCategory(ticket == null ? "" : ticket.category())
                        .filter(answer -> ticket != null || !answer.content().matches("(?s).*\\{(?:ticket|due).*"))
                        .map(answer -> resident.writesEnglish() ? translated(answer) : answer)
                        .filter(answer -> !resident.writesEnglish() || isEnglish(answer))
                        .map(answer -> answer.filled(facts)));
    }

    private Map<String, String> facts(
            StaffUser user, Resident resident, @Nullable Ticket ticket, PlaceDirectory directory) {
        Map<String, String> facts = new HashMap<>();
        if (ticket != null) {
            Map<String, String> chinese = formatter.forResidents().notificationVariables(ticket);
            facts.putAll(
                    resident.writesEnglish() ? formatter.inEnglish(directory).translate(chinese, ticket) : chinese);
        }
        facts.put("staff.name", user.displayName());
        return facts;
    }

    /** The shipped answers are looked up by their words, so one that an office has changed gets no wrong translation. */
    private CannedAnswer translated(CannedAnswer answer) {
        return new CannedAnswer(answer.id(), english(answer.title()), answer.category(), english(answer.content()));
    }

    private String english(String text) {
        return Objects.requireNonNullElse(messages.getMessage("canned." + text, null, null, Locale.ENGLISH), text);
    }

    private static boolean isEnglish(CannedAnswer answer) {
        return EnglishText.isIn(answer.filled(Map.of()).content());
    }
}
