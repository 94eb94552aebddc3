package org.bandeng.inbox.web;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.ChangeFeed;
import org.bandeng.community.ResidentId;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.data.ValidationException;
import org.bandeng.ui.Form;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.server.ResponseStatusException;
import reactor.core.publisher.Mono;

/** Lets staff write down or correct what a voice message says. {@link ScopeFilter} checks that they may read it. */
@Controller
@RequiredArgsConstructor
class TranscriptController {

    private final Transcript transcript;
    private final ChangeFeed live;

    @PostMapping("/inbox/residents/{id}/messages/{message}/transcript")
    Mono<String> correct(@PathVariable long id, @PathVariable long message, Form form) {
        ResidentId resident = new ResidentId(id);
        String back = ConversationController.redirectBack(id, form);
        return Mono.fromCallable(() -> wordsOf(form))
                .flatMap(words -> transcript.correctVoice(
                        resident, message, words, form.user().id()))
                .flatMap(found -> found
                        ? live.publish(resident).thenReturn(back)
                        : Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND)))
                .onErrorResume(ValidationException.class, rejected -> Mono.just(back + "?problem=" + rejected.code()));
    }

    private static String wordsOf(Form form) {
        String words = form.value("words");
        ValidationException.require(
                !words.isEmpty() && words.length() <= InboundMessage.Content.LONGEST, "transcript-length", "");
        return words;
    }
}
