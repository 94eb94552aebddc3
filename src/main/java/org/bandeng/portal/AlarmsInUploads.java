package org.bandeng.portal;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.UrgentWords;
import org.bandeng.ticket.chat.FormDangers;
import org.bandeng.ticket.chat.WebComments;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Reads an upload's words as its page will read them. */
@Component
@RequiredArgsConstructor
class AlarmsInUploads implements UrgentWords {

    private final FormDangers dangers;

    @Override
    public Mono<Boolean> areUrgent(String words) {
        return dangers.alarmIn(WebComments.normalize(words)).hasElement();
    }
}
