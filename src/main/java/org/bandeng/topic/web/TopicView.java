package org.bandeng.topic.web;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.poll.Poll;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.Tally;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.Participant;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicRatings;
import org.bandeng.topic.TopicRepository;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Everything on the page of a topic.
 *
 * @param tallies latest first
 */
record TopicView(
        Topic topic,
        List<TopicEntry> allEntries,
        List<Participant> allParticipants,
        List<Tally> tallies,
        List<ActionItem> actionItems) {

    static Mono<TopicView> load(Topic topic, TopicRepository topics, TopicRatings ratings, PollRepository polls) {
        return shownEntries(topic, topics, polls)
                .flatMap(entries -> ratings.participantsWithRaters(topic)
                        .collectList()
                        .flatMap(people -> polls.ofTopic(topic.id())
                                .concatMap(polls::tally)
                                .collectList()
                                .zipWith(
                                        topics.actionItems(topic.id()).collectList(),
                                        (tallies, actionItems) ->
                                                new TopicView(topic, entries, people, tallies, actionItems))));
    }

    /** An opinion that appears just after somebody has voted would show their vote, so it waits until the secret poll closes. */
    private static Mono<List<TopicEntry>> shownEntries(Topic topic, TopicRepository topics, PollRepository polls) {
        return polls.secretVotersOf(topic.id())
                .flatMap(voted -> topics.entries(topic.id())
                        .filter(entry -> !entry.isOpinion()
                                || entry.residentId() == null
                                || entry.at().isBefore(voted.getOrDefault(entry.residentId(), Instant.MAX)))
                        .collectList());
    }

    /** @param kinds names of {@link TopicEntry.Kind} with blanks between them */
    public List<TopicEntry> entries(String kinds) {
        return allEntries.stream()
                .filter(entry -> List.of(kinds.split(" ")).contains(entry.kind().name()))
                .toList();
    }

    public List<Participant> participants(String roles) {
        return allParticipants.stream()
                .filter(each -> roles.contains(each.role().name()))
                .toList();
    }

    /** Whether the mediator waits for this participant's consent to show a statement. */
    public boolean awaitsConsentOf(Participant author) {
        return allEntries.stream()
                .anyMatch(entry -> entry.awaitsConsent() && Objects.equals(entry.residentId(), author.residentId()));
    }

    public @Nullable Poll openPoll() {
        return tallies.stream()
                .map(Tally::poll)
                .filter(poll -> !poll.closed())
                .findFirst()
                .orElse(null);
    }

    /** Whether a meeting is planned, or has left any trace. */
    public boolean hasMeeting() {
        return topic.meetingAt() != null
                || !entries("MINUTES RESOLUTION").isEmpty()
                || !participants("ATTENDEE").isEmpty();
    }

    public List<Stage> stages() {
        return List.of(Stage.values());
    }

    public Stage present(Instant now) {
        return Stage.present(this, now);
    }

    /** Returns the stages in the order of the page. */
    public List<Stage> sections(Instant now) {
        return Stage.inPageOrder(this, now);
    }

    public String rating() {
        return "%.1f"
                .formatted(participants("RATER").stream()
                        .mapToInt(Participant::score)
                        .average()
                        .orElse(0));
    }
    /** Hides names and numbers of people from the public. */
    public String masked(String words) {
        return PersonalData.mask(words);
    }

    /** The decision without the lines of its action items. */
    public String rule() {
        return topic.decision()
                .lines()
                .filter(line -> actionItems.stream()
                        .noneMatch(actionItem ->
                                line.startsWith(actionItem.publicContent()) && line.contains(actionItem.responsible())))
                .collect(Collectors.joining("\n"));
    }
}
