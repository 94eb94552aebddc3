package org.bandeng.conversation.reply;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.TurnResult;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.conversation.inbound.InboundMessage;
import org.bandeng.data.UnitOfWork;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.dialog.Rewordings;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Makes a reply call a video a video. Scripts and features treat it as a picture, so the notice {@code video-phrases} rewords them. */
@Component
@RequiredArgsConstructor
public class VideoWording {

    private final Transcript transcript;

    /** The reply may come a turn later than the video, after the question which ticket it belongs to. */
    public Mono<TurnResult> applyTo(TurnResult result, MessageContext context) {
        Rewordings phrases = Rewordings.ofVideos(context.release().notices());
        List<ReplyPart> reworded = result.parts().stream().map(phrases::applyTo).toList();
        return reworded.equals(result.parts())
                ? Mono.just(result)
                : isVideo(context).map(video -> video ? result.withParts(reworded) : result);
    }

    private Mono<Boolean> isVideo(MessageContext context) {
        boolean video = context.content() instanceof InboundMessage.Content.Video;
        return video || context.content() instanceof InboundMessage.Content.Picture
                ? Mono.just(video)
                : UnitOfWork.withoutFlush(transcript.sentVideoLast(context.sender()));
    }
}
