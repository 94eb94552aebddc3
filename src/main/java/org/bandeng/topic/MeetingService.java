package org.bandeng.topic;

import static org.bandeng.topic.Topic.Status.DECIDED;
import static org.bandeng.topic.Topic.Status.OPEN;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.Area;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.JobHandler;
import org.bandeng.data.JobScheduler;
import org.bandeng.dialog.Script;
import org.bandeng.notification.ChatQuestion;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.NewTicket;
import org.bandeng.ticket.Ticket;
import org.bandeng.ticket.TicketService;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Opens and ends meetings. In between, the chair's messages are the minutes. */
@Service
@RequiredArgsConstructor
public class MeetingService implements JobHandler {

    /** The chat command that takes the minutes. */
    public static final String MINUTES = "minutes";

    private static final String END = "meeting-end";

    /** A chair who forgets to end the meeting gets the ordinary chat back. */
    private static final Duration LONGEST = Duration.ofHours(4);

    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicNotifications notices;
    private final NotificationService notifications;
    private final StaffRepository staff;
    private final AreaRoleRepository roles;
    private final PlaceRepository places;
    private final PhoneContacts contacts;
    private final TicketService tickets;
    private final PublishedDialogs dialogs;
    private final JobScheduler scheduler;
    private final Clock clock;

    /** Opens the meeting, ends any other of the same chair, and returns the notice that explains it to the chair. */
    @Transactional
    public Mono<Notice> start(long id, StaffId chair) {
        return topics.meetingToday()
                .filter(other -> chair.equals(other.chairId()))
                .concatMap(other -> end(other.id()))
                .then(topics.lock(id, OPEN, DECIDED))
                .then(scheduler.schedule(END, id, clock.instant().plus(LONGEST)))
                .then(topics.setChair(id, chair))
                .map(topic -> notices.notice(topic.closed() ? "meeting-started-closed" : "meeting-started", topic)
                        .asking(ChatQuestion.of(ChatQuestion.Type.DICTATION, MINUTES, id)));
    }
    /** Ends the meeting. Its resolutions wait in the decision form. */
    public Mono<Topic> end(long id) {
        return notifications.withdraw(MINUTES, id).then(topics.setChair(id, null));
    }
    /** Ends the meeting and removes its date. */
    public Mono<Topic> cancel(long id) {
        return end(id).then(topics.removeMeeting(id));
    }

    /** Signs in people without WeChat; commas, blanks or 和 separate their names. */
    public Mono<Void> signIn(long id, String names) {
        return Flux.fromArray(names.split("[、,，。;；\\s]+|(?<=\\p{L}{2})[和跟](?=\\p{L}{2})"))
                .filter(name -> !name.isEmpty())
                .concatMap(name -> participants.add(id, Participant.Role.ATTENDEE, null, name))
                .then();
    }
    /** Returns the action items that the minutes have resolved and that are not handed out yet. */
    public Mono<List<ActionItem.Draft>> resolutions(Topic topic, StaffMember chair) {
        return people(topic)
                .flatMap(people -> topics.entries(topic.id(), TopicEntry.Kind.RESOLUTION)
                        .map(entry -> MeetingLines.actionItem(
                                entry.content(), people, chair, LocalDate.ofInstant(entry.at(), clock.getZone())))
                        .collectList());
    }
    /** Returns everybody who can be given an action item and would hear of it. */
    public Flux<StaffMember> assignees() {
        return colleagues().filter(StaffMember::isReachable);
    }
    /** Returns everybody who can sit at the table of a closed topic. */
    public Flux<StaffMember> colleagues() {
        return staff.findActive().filter(member -> member.role() != StaffMember.Role.VIEWER);
    }
    /** Adds a colleague to a closed topic. One without a login is invited in WeChat, once. */
    @Transactional
    public Mono<Void> addColleague(Topic topic, StaffMember colleague) {
        return participants
                .of(topic.id())
                .all(each -> !colleague.id().equals(each.staffId()))
                .filter(isNew -> isNew
                        && topic.closed()
                        && topic.isActive()
                        && colleague.username().isEmpty())
                .flatMap(isNew ->
                        notifications.sendToStaff(colleague.id(), notices.notice("negotiation-invited", topic)))
                .then(participants.addColleague(topic.id(), colleague));
    }
    /** Names come first. A role stands for its nearest holder, and 物业 for 物业维修. */
    public Mono<Map<String, StaffMember>> people(Topic topic) {
        return assignees()
                .collectList()
                .flatMap(all -> roles.assignments().zipWith(places.directory(), (assignments, directory) -> {
                    Map<String, StaffMember> people = new LinkedHashMap<>();
                    all.forEach(member -> people.put(member.name(), member));
                    covering(topic.area(), assignments, directory)
                            .filter(member -> people.containsKey(member.name()))
                            .flatMap(member -> assignments.of(member.id()).stream())
                            .forEach(role ->
                                    people.putIfAbsent(role.role().replaceFirst("(?<=..)维修$", ""), role.holder()));
                    return people;
                }));
    }

    /** Returns those who work at every place of an area, the nearest first. */
    private static Stream<StaffMember> covering(Area area, RoleAssignments assignments, PlaceDirectory directory) {
        List<List<StaffMember>> atEach = area.placesIn(directory).stream()
                .map(place -> assignments.staffCovering(place, directory))
                .toList();
        return atEach.isEmpty()
                ? assignments.staffCovering(null, directory).stream()
                : atEach.getFirst().stream().filter(member -> atEach.stream().allMatch(each -> each.contains(member)));
    }

    /** Makes a ticket of a line of the minutes; empty if it has one. The rules dispatch it like any report. */
    @Transactional
    public Mono<Ticket> report(Topic topic, TopicEntry line, Actor actor, boolean urgent) {
        if (line.ticketNumber() != null || line.content().isEmpty()) {
            return Mono.empty();
        }
        Script script = dialogs.release().categoriesOf(line.content()).stream()
                .flatMap(name -> dialogs.scripts().named(name).stream())
                .filter(Script::opensTicket)
                .findFirst()
                .orElse(dialogs.scripts().ticketScripts().get(0));
        return places.directory()
                .flatMap(directory -> {
                    List<Place> named = dialogs.release().placeIn(line.content(), directory).places().stream()
                            .filter(each -> topic.area().contains(each.id(), directory))
                            .toList();
                    PlaceId place =
                            named.size() == 1 ? named.get(0).id() : topic.area().enclosingPlace(directory);
                    return contacts.addOffice(notices.forums().nameOf(topic.forum()))
                            .map(office -> new NewTicket(
                                    office,
                                    script.name(),
                                    script.title(),
                                    line.content(),
                                    line.content(),
                                    place,
                                    directory.nameOf(place),
                                    urgent));
                })
                .flatMap(ticket -> tickets.open(ticket, actor))
                .delayUntil(ticket -> topics.linkEntry(line.id(), ticket.number()));
    }

    @Override
    public Map<String, LongFunction<Mono<Void>>> jobs() {
        return Map.of(
                END,
                id -> topics.find(id)
                        .filter(topic -> topic.chairId() != null)
                        .flatMap(topic -> end(id).then(notifications.sendToStaff(
                                topic.chairId(), notices.notice("meeting-timed-out", topic))))
                        .then());
    }
}
