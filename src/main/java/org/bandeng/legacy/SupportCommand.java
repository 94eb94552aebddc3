package org.bandeng.legacy;

import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.ChatCommand;
import org.bandeng.conversation.command.ChatFeature;
import org.bandeng.notification.Notice;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Takes 附议. A proposal needs no supporters any more, so it counts as a comment in favour, once for each resident. */
@Component
@RequiredArgsConstructor
class SupportCommand implements ChatFeature {

    static final String NAME = "topic-support";

    /** The text that the migration gave the earlier supporters. */
    private static final String WORDS = "附议";

    private final TopicRepository topics;
    private final TopicService service;

    @Override
    public List<ChatCommand> commands() {
        return List.of(ChatCommand.of(NAME, this::support));
    }

    /** The reply names no title, because a proposal is not public before staff have read it. */
    private Mono<Notice> support(ChatCommand.Arguments arguments, MessageContext context) {
        return topics.find(arguments.number())
                .filter(topic -> !topic.closed()
                        && (topic.isActive() || topic.status() == Topic.Status.PROPOSED)
                        && topic.area().contains(context.resident().home(), context.directory()))
                .delayUntil(topic -> topics.entries(topic.id(), TopicEntry.Kind.FOR)
                        .any(entry -> context.sender().equals(entry.residentId()))
                        .filter(already -> !already)
                        .flatMap(
                                first -> service.comment(topic.id(), context.sender(), TopicEntry.Kind.FOR, "", WORDS)))
                .map(topic -> Notice.of("support-noted").with("number", topic.id()));
    }
}
