package org.bandeng.topic.web;

import static org.bandeng.data.ValidationException.require;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Area;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.StaffMember;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.poll.Poll;
import org.bandeng.topic.ActionItem;
import org.bandeng.topic.Forum;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.ui.Form;
import org.bandeng.ui.PlaceChoice;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Reads the parts that several forms of a topic share. */
@Component
@RequiredArgsConstructor
class TopicForms {

    /** As many rows as the decision form may have. */
    private static final int MAX_ACTION_ITEMS = 20;

    private final TopicNotifications notices;
    private final Clock clock;

    Topic.Draft draft(Form form, PlaceDirectory directory) {
        boolean several = form.fields().containsKey("places");
        List<Place> places = several
                ? new PlaceChoice(form, directory).outermost()
                : Stream.ofNullable(form.place("place")).toList();
        String title = form.text("title", Topic.LONGEST_TITLE);
        String description = form.optional("description", 500);
        require(
                places.stream().noneMatch(place -> place.kind() == Place.Kind.SPOT),
                "nobody-lives-there",
                several ? "places" : "place");
        require(form.has("checked") || PersonalData.find(title).isEmpty(), "personal", "title");
        Forum forum = notices.forums()
                .forum(form.optional("forum", 40))
                .orElse(notices.forums().forPlace(places.size() == 1 ? places.getFirst() : null));
        return new Topic.Draft(
                forum.id(),
                false,
                title,
                description,
                new Area(places.stream().map(Place::id).toList()));
    }
    /** Null if the form names no meeting. */
    Topic.@Nullable Meeting meeting(Form form) {
        if (!form.has("meetingAt") && !form.has("venue")) {
            return null;
        }
        Instant at = form.parsed("meetingAt", LocalDateTime::parse)
                .atZone(clock.getZone())
                .toInstant();
        require(at.isAfter(clock.instant().minus(Duration.ofHours(3))), "past", "meetingAt");
        return new Topic.Meeting(at, form.text("venue", 40));
    }
    /** Null if the form has no poll. A poll closes at 21:00 of its last day, by default after a week. */
    @Nullable Poll poll(Form form, Area area, String title) {
        if (!form.has("options") && !form.has("question")) {
            return null;
        }
        LocalDate until = form.has("until")
                ? form.parsed("until", LocalDate::parse)
                : LocalDate.now(clock).plusWeeks(1);
        List<String> lines = form.lines("options", 300);
        // 1、2号楼之间 and 3、4号楼之间 are no numbered list.
        boolean numbered =
                IntStream.range(0, lines.size()).allMatch(i -> lines.get(i).startsWith(String.valueOf(i + 1)));
        List<String> options = lines.stream()
                .map(line -> !numbered ? line : line.replaceFirst("^[1-9](?:[、)）]|\\.(?![0-9]))\\s*(?=.)", ""))
                .toList();
        return new Poll(
                0,
                0,
                area.first(),
                area.further(),
                form.has("question") ? form.text("question", 80) : title,
                options,
                form.has("multiple"),
                form.parsed("audience", Poll.Audience::valueOf),
                form.has("named"),
                form.number("electorate"),
                form.number("quorum"),
                Math.max(51, form.number("majority")),
                until.atTime(21, 0).atZone(clock.getZone()).toInstant(),
                false);
    }

    List<ActionItem.Draft> actionItems(Form form, List<StaffMember> assignees) {
        return IntStream.range(0, MAX_ACTION_ITEMS)
                .filter(row -> form.has("actionItem" + row))
                .mapToObj(row -> {
                    LocalDate due = form.parsed("due" + row, LocalDate::parse);
                    require(!due.isBefore(LocalDate.now(clock)), "past", "due" + row);
                    return new ActionItem.Draft(
                            form.text("actionItem" + row, 100),
                            form.staff("assignee" + row, assignees),
                            form.optional("owner" + row, 20),
                            due);
                })
                .toList();
    }
}
