package org.bandeng.topic.web;

import static org.bandeng.data.ValidationException.require;
import static org.bandeng.topic.web.TopicAccess.after;

import java.time.Duration;
import java.util.List;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.web.Uploads;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.media.MediaService;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.bandeng.poll.PollRepository;
import org.bandeng.ticket.Actor;
import org.bandeng.ticket.volunteer.VolunteerService;
import org.bandeng.topic.MeetingService;
import org.bandeng.topic.NegotiationService;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRatings;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Form;
import org.bandeng.ui.QrPicture;
import org.bandeng.wechat.TemporaryQrCodes;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.multipart.FilePart;
import org.springframework.stereotype.Controller;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestPart;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The forms of a topic's meeting: date, sign-in, advisers, minutes and photos. */
@Controller
@RequestMapping("/inbox/topics/{id:[0-9]+}")
@RequiredArgsConstructor
class MeetingController {

    private static final int LARGEST_PHOTO = 20 * 1024 * 1024;

    private final TopicService service;
    private final MeetingService meetings;
    private final TopicRepository topics;
    private final NegotiationService negotiations;
    private final ParticipantRepository participants;
    private final TopicRatings ratings;
    private final PollRepository polls;
    private final StaffRepository staff;
    private final OfficeSettings community;
    private final TopicForms forms;
    private final TopicNotifications notices;
    private final NotificationService notifications;
    private final VolunteerService volunteers;
    private final PhoneContacts contacts;
    private final MediaService media;
    private final TemporaryQrCodes codes;

    @PostMapping("/meeting")
    Mono<String> schedule(Topic topic, Form form) {
        return after(service.invite(topic.id(), forms.meeting(form), null), topic, "meeting");
    }

    @PostMapping("/meeting/start")
    Mono<String> start(Topic topic, Form form) {
        return after(
                meetings.start(topic.id(), form.user().id())
                        .flatMap(notice -> notifications.sendToStaff(form.user().id(), notice)),
                topic,
                "meeting");
    }

    @PostMapping("/meeting/end")
    Mono<String> end(Topic topic) {
        return after(meetings.end(topic.id()), topic, "decision");
    }

    @GetMapping("/meeting/code")
    String code(Topic topic, Model model) {
        model.addAttribute("title", topic.title())
                .addAttribute("purpose", "sign-in")
                .addAttribute(
                        "picture",
                        codes.create("meeting:" + topic.id(), Duration.ofDays(30))
                                .map(QrPicture::of));
        return "ui/qr-code";
    }

    /** Shows the minutes with the attendance, for printing. */
    @GetMapping("/minutes")
    String minutes(Topic topic, Model model) {
        model.addAttribute("view", TopicView.load(topic, topics, ratings, polls))
                .addAttribute("community", community.name())
                .addAttribute("forum", notices.forums().nameOf(topic.forum()))
                .addAttribute("names", staff.names());
        return "topic/minutes";
    }

    @PostMapping("/guests")
    Mono<String> signIn(Topic topic, Form form) {
        return after(meetings.signIn(topic.id(), form.text("names", 300)), topic, "meeting");
    }

    @PostMapping("/advisers")
    @Transactional
    Mono<String> inviteAdviser(Topic topic, Form form) {
        Notice invitation = notices.notice(topic.closed() ? "negotiation-invited" : "topic-adviser", topic);
        return after(
                volunteers
                        .advise(
                                new ResidentId(form.number("volunteer")),
                                form.scope(),
                                topic.closed() ? topic.forum() : topic.title(),
                                invitation)
                        .flatMap(adviser -> participants.add(
                                topic.id(), Participant.Role.ADVISER, adviser.residentId(), adviser.name())),
                topic,
                "meeting");
    }

    @PostMapping("/participants/remove")
    Mono<String> remove(Topic topic, Form form) {
        return after(participants.remove(topic.id(), form.number("item")), topic, "meeting");
    }
    /** Adds minutes, a reason for or against, progress, or an offer made at the table. Each line of the minutes is an entry. */
    @PostMapping("/entries")
    Mono<String> add(Topic topic, Form form) {
        TopicEntry.Kind kind = form.parsed("kind", TopicEntry.Kind::valueOf);
        String content = form.text("content", 2000);
        require(kind != TopicEntry.Kind.TERMS, "invalid", "kind");
        return after(
                Flux.fromIterable(kind == TopicEntry.Kind.MINUTES ? form.lines("content", 2000) : List.of(content))
                        .concatMap(line ->
                                topics.addEntry(topic.id(), kind, null, form.optional("author", 200), line, null))
                        .then(
                                kind == TopicEntry.Kind.OFFER
                                        ? negotiations.announceOffer(topic.id(), null)
                                        : Mono.empty()),
                topic,
                section(kind));
    }

    @PostMapping("/entries/remove")
    Mono<String> delete(Topic topic, Form form) {
        return entry(topic, form.number("item"))
                .flatMap(entry -> after(topics.deleteEntry(topic.id(), entry.id()), topic, section(entry.kind())));
    }

    @PostMapping("/entries/ticket")
    Mono<String> report(Topic topic, Form form) {
        return after(
                entry(topic, form.number("item"))
                        .filter(line -> !topic.closed())
                        .flatMap(line -> meetings.report(
                                topic, line, Actor.staff(form.user().id()), false)),
                topic,
                "minutes");
    }

    @PostMapping("/photos")
    Mono<String> addPhoto(Topic topic, @RequestPart FilePart photo) {
        return after(
                Uploads.read(photo, LARGEST_PHOTO)
                        .flatMap(bytes -> contacts.addOffice("").flatMap(office -> media.storePicture(office, bytes)))
                        .flatMap(id -> topics.addEntry(topic.id(), TopicEntry.Kind.MINUTES, null, "", "", id))
                        .onErrorMap(
                                problem -> problem instanceof MediaService.UnsupportedMediaException
                                        || problem instanceof DataBufferLimitException,
                                problem -> new ValidationException("photo", "photo")),
                topic,
                "minutes");
    }

    @GetMapping("/photos/{entry}")
    Mono<ResponseEntity<byte[]>> photo(Topic topic, @PathVariable long entry) {
        return entry(topic, entry)
                .mapNotNull(TopicEntry::mediaId)
                .flatMap(media::load)
                .map(photo -> ResponseEntity.ok()
                        .contentType(MediaType.parseMediaType(photo.contentType()))
                        .header("Content-Security-Policy", "default-src 'none'; sandbox")
                        .body(photo.bytes()))
                .defaultIfEmpty(ResponseEntity.notFound().build());
    }

    private Mono<TopicEntry> entry(Topic topic, long id) {
        return topics.entry(id)
                .filter(entry -> entry.topicId() == topic.id())
                .switchIfEmpty(ValidationException.error("changed"));
    }

    private static String section(TopicEntry.Kind kind) {
        return switch (kind) {
            case MINUTES, RESOLUTION -> "minutes";
            case PROGRESS -> "decision";
            default -> "discussion";
        };
    }
}
