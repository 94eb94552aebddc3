package org.bandeng.topic.web;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.Topic;

/** A step of a public topic, and a section of its page. A topic may skip any step. Pure. */
enum Stage {
    REPORTS,
    DISCUSSION,
    MEETING,
    POLL,
    DECISION,
    RESULT;

    /** Returns the id of its section. */
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the stage that needs the convenor now. */
    static Stage present(TopicView view, Instant now) {
        Topic topic = view.topic();
        if (!topic.isActive()) {
            return topic.status() == Topic.Status.PROPOSED ? REPORTS : RESULT;
        }
        boolean undecided = topic.status() == Topic.Status.OPEN;
        if (topic.chairId() != null) {
            return MEETING;
        }
        if (view.openPoll() != null) {
            return POLL;
        }
        if (topic.awaitsMeeting(now) || (undecided && topic.meets(now))) {
            return MEETING;
        }
        if (undecided) {
            return MEETING.isUsedBy(view) || POLL.isUsedBy(view) ? DECISION : DISCUSSION;
        }
        return view.actionItems().stream().anyMatch(ActionItem::isOpen) ? DECISION : RESULT;
    }

    /** Returns the result and the decision if there are any, then the present stage, then those that have content, then the others. */
    static List<Stage> inPageOrder(TopicView view, Instant now) {
        Stage present = present(view, now);
        return Stream.of(values())
                .sorted(Comparator.comparing((Stage stage) -> !(stage == RESULT && stage.isUsedBy(view)))
                        .thenComparing(stage -> !(stage == DECISION && stage.isUsedBy(view)))
                        .thenComparing(stage -> stage != present)
                        .thenComparing(stage -> !stage.isUsedBy(view)))
                .toList();
    }

    public boolean isUsedBy(TopicView view) {
        return switch (this) {
            case REPORTS -> true;
            case DISCUSSION -> !view.entries("FOR AGAINST COMMENT").isEmpty();
            case MEETING -> view.hasMeeting();
            case POLL -> !view.tallies().isEmpty();
            case DECISION -> !view.topic().decision().isEmpty();
            case RESULT -> !view.topic().isActive() && view.topic().status() != Topic.Status.PROPOSED;
        };
    }
}
