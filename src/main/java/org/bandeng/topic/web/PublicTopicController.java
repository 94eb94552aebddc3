package org.bandeng.topic.web;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.chinese.Markup;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceNaming;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.Resident;
import org.bandeng.community.ResidentRepository;
import org.bandeng.poll.PollRepository;
import org.bandeng.poll.PollService;
import org.bandeng.portal.ResidentLoginService;
import org.bandeng.portal.SignedLinkService;
import org.bandeng.ticket.chat.WebComments;
import org.bandeng.ticket.chat.WebReports;
import org.bandeng.topic.Participant;
import org.bandeng.topic.ParticipantRepository;
import org.bandeng.topic.Topic;
import org.bandeng.topic.TopicEntry;
import org.bandeng.topic.TopicNotifications;
import org.bandeng.topic.TopicRatings;
import org.bandeng.topic.TopicRepository;
import org.bandeng.topic.TopicService;
import org.bandeng.ui.Times;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** The residents' page of a topic, and the public list of action items. Voting, commenting and rating need WeChat's login. */
@Controller
@RequiredArgsConstructor
class PublicTopicController {

    private final TopicService service;
    private final TopicRepository topics;
    private final ParticipantRepository participants;
    private final TopicRatings ratings;
    private final TopicNotifications notices;
    private final PollRepository polls;
    private final PollService pollService;
    private final ResidentLoginService login;
    private final ResidentRepository residents;
    private final PlaceRepository places;
    private final PlaceNaming names;
    private final WebReports reports;
    private final SignedLinkService links;
    private final Times times;

    /** What a resident sends: a vote for a poll, a reply to the invitation, a mark, or a reason. */
    record Answer(
            @Nullable String token,
            @Nullable Long poll,
            @Nullable List<Integer> option,
            @Nullable Boolean coming,
            @Nullable Integer score,
            @Nullable String stance,
            @Nullable String words) {}

    @GetMapping("/r/action-items")
    String actionItems(@RequestParam Optional<Integer> year, Model model) {
        int shown = year.orElse(times.today().getYear());
        model.addAttribute("year", shown)
                .addAttribute("actionItems", topics.actionItemsOf(shown))
                .addAttribute("forums", notices.forums());
        return "topic/public-action-items";
    }
    /** A hidden topic and one that does not exist look the same. */
    @GetMapping("/r/topics/{id}")
    Mono<String> page(@PathVariable long id, ServerWebExchange exchange, Model model) {
        boolean anonymous = login.currentOpenId(exchange).isEmpty();
        if (anonymous && exchange.getRequest().getQueryParams().containsKey("login")) {
            return Mono.just(login.redirectToLogin(exchange, 1));
        }
        Mono<Participant> me = resident(exchange).flatMap(resident -> participants.find(id, resident.id()));
        return topics.find(id)
                .filterWhen(topic -> me.hasElement().map(takesPart -> takesPart || topic.isPublic()))
                .map(topic -> {
                    model.addAttribute("topic", topic)
                            .addAttribute("view", TopicView.load(topic, topics, ratings, polls))
                            .addAttribute("me", me)
                            .addAttribute(
                                    "score",
                                    resident(exchange).flatMap(resident -> ratings.scoreOf(topic, resident.id())))
                            .addAttribute("expected", isExpected(topic, exchange))
                            // A party must not learn here that the other has complained.
                            .addAttribute(
                                    "reports",
                                    topic.closed()
                                            ? Mono.just(0L)
                                            : topics.reports(id).count())
                            .addAttribute("token", login.formToken(exchange))
                            .addAttribute("forums", notices.forums())
                            .addAttribute("placeNames", names.current());
                    return "topic/public";
                })
                .switchIfEmpty(
                        anonymous
                                ? Mono.fromSupplier(() -> login.redirectToLogin(exchange, 1))
                                : Mono.error(new ResponseStatusException(HttpStatus.NOT_FOUND)));
    }

    private Mono<Boolean> isExpected(Topic topic, ServerWebExchange exchange) {
        return resident(exchange)
                .filterWhen(resident -> participants
                        .of(topic.id(), Participant.Role.EXPECTED)
                        .any(each -> resident.id().equals(each.residentId())))
                .hasElement();
    }

    @PostMapping("/r/topics/{id}")
    Mono<String> answer(@PathVariable long id, @ModelAttribute Answer answer, ServerWebExchange exchange) {
        return resident(exchange)
                .filter(resident -> login.matchesFormToken(exchange, String.valueOf(answer.token)))
                // A call for help is no opinion, so it is not published.
                .flatMap(resident -> reports.openIfEmergency(resident, WebComments.normalize(answer.words))
                        .map(emergency -> "redirect:/r/t/" + links.token(emergency) + "?said=danger")
                        .switchIfEmpty(
                                Mono.defer(() -> take(id, resident, answer)).map(said -> redirect(id, said))))
                .defaultIfEmpty(redirect(id, "refused"));
    }

    private Mono<String> take(long id, Resident resident, Answer answer) {
        return topics.find(id)
                .filter(Topic::isPublic)
                .flatMap(topic ->
                        answer.poll == null ? say(topic, resident, answer) : vote(answer.poll, resident, answer));
    }

    private static String redirect(long id, String said) {
        return "redirect:/r/topics/" + id + "?said=" + said;
    }
    /** The form says all: an option without a tick is rejected. */
    private Mono<String> vote(long poll, Resident resident, Answer answer) {
        List<Integer> ticked = Objects.requireNonNullElse(answer.option, List.of());
        return pollService
                .vote(
                        poll,
                        resident,
                        IntStream.rangeClosed(1, 9)
                                .map(option -> ticked.contains(option) ? option : -option)
                                .boxed()
                                .toList())
                .map(vote -> vote.outcome().name());
    }

    private Mono<String> say(Topic topic, Resident resident, Answer answer) {
        String words = Markup.strip(WebComments.normalize(answer.words));
        int score = Objects.requireNonNullElse(answer.score, 0);
        TopicEntry.Kind stance = Stream.of(TopicEntry.Kind.FOR, TopicEntry.Kind.AGAINST)
                .filter(kind -> kind.name().equals(answer.stance))
                .findFirst()
                .orElse(TopicEntry.Kind.COMMENT);
        return places.directory()
                .filterWhen(directory -> notices.concerns(topic, resident, directory))
                .flatMap(directory -> {
                    if (answer.coming != null) {
                        return reply(topic, resident, answer.coming, directory);
                    }
                    if (topic.status() == Topic.Status.DONE && score >= 1 && score <= 5) {
                        return service.rate(topic.id(), resident.id(), score, words)
                                .thenReturn("noted");
                    }
                    return topic.isActive()
                            ? service.comment(topic.id(), resident.id(), stance, "", words)
                                    .map(entry -> "noted")
                                    .defaultIfEmpty("enough")
                            : Mono.empty();
                });
    }

    private Mono<String> reply(Topic topic, Resident resident, boolean coming, PlaceDirectory directory) {
        if (!topic.awaitsMeeting(times.now())) {
            return Mono.just("too-late");
        }
        String home = directory.nameOf(resident.home()) + resident.homeRoom();
        return coming
                ? participants
                        .add(topic.id(), Participant.Role.EXPECTED, resident.id(), home)
                        .thenReturn("expected")
                : participants.excuse(topic.id(), resident.id()).thenReturn("excused");
    }

    private Mono<Resident> resident(ServerWebExchange exchange) {
        return Mono.justOrEmpty(login.currentOpenId(exchange)).flatMap(residents::findByOpenId);
    }
}
