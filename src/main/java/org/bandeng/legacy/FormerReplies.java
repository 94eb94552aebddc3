package org.bandeng.legacy;

import static org.bandeng.legacy.FormerCalls.OUTDATED;
import static org.bandeng.legacy.FormerCalls.attempt;
import static org.bandeng.legacy.FormerCalls.call;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.AGREEMENT;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.SHIFT;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.SIGN_IN;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.TERMS;
import static org.bandeng.legacy.FormerReferenceRepository.Kind.WORKS;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.activity.DutyService;
import org.bandeng.conversation.MessageContext;
import org.bandeng.conversation.command.CommandAlias;
import org.bandeng.ticket.volunteer.VolunteerService;
import org.bandeng.topic.NegotiationService;
import org.bandeng.visit.VisitService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** The exact replies, buttons and QR codes that the first release asked residents to use. Its messages are still on their phones. */
@Component
class FormerReplies implements CommandAlias {

    private static final String GAP = "[\\s\u3000:：,，]";

    /** A number, and perhaps words after it. */
    private static final String NUMBERED = GAP + "*+([0-9]{2,9})号?(?:" + GAP + "++(.{1,300}?))?[。!！]?";

    private static final String PERHAPS_NUMBERED = GAP + "*+([0-9]{2,9})?号?[。!！]?";

    private static final Pattern SIGN_IN_SCENE = Pattern.compile("sign-in-([0-9]{3,9})");

    /** V30 gave the watchers of works this skill. */
    private static final String WATCHING = "监督施工";

    private final FormerCalls calls;
    private final FormerReferenceRepository references;
    private final FormerEvents events;
    private final List<Form> lines;
    private final List<Form> taps;

    FormerReplies(FormerCalls calls, FormerReferenceRepository references, FormerEvents events) {
        this.events = events;
        this.calls = calls;
        this.references = references;
        this.lines = lines();
        this.taps = taps();
    }

    /**
     * What a form has matched.
     *
     * @param key the number or code; may be empty
     * @param words what follows it; may be empty
     */
    private record Match(String key, String words, MessageContext context) {
        long number() {
            return key.isEmpty() ? 0 : Long.parseLong(key);
        }
    }

    /** A pattern with one or two groups, and its meaning. */
    private record Form(Pattern pattern, Function<Match, Mono<Call>> meaning) {}

    private List<Form> lines() {
        return List.of(
                lookUp("我?(?:投票|表决)(?:" + GAP + "*议题)?" + NUMBERED, said -> calls.vote(said.number(), said.words)),
                lookUp("[看填答]?问卷" + NUMBERED, said -> calls.answerQuestionnaire(said.key, said.words)),
                fixed("我?也?附议(?:" + GAP + "*议题)?" + NUMBERED, said -> call(SupportCommand.NAME, said.number(), "", "")),
                lookUp(
                        "(?:我[要想]?)?报名(?:参加)?(?:活动)?" + NUMBERED,
                        said -> calls.signUp(said.key, said.words).defaultIfEmpty(OUTDATED)),
                fixed("(?:我[要想])?(?:取消|不)报名了?(?:活动)?" + NUMBERED, said -> call("activity-cancel", 0, said.key, "")),
                lookUp(
                        "(?:我[来要])?签到" + NUMBERED,
                        said -> references
                                .find(SIGN_IN, said.key)
                                .flatMap(number -> calls.signIn(String.valueOf(number)))
                                .defaultIfEmpty(OUTDATED)),
                lookUp("(?:我[要想])?换班" + NUMBERED, said -> on(SHIFT, said.key, DutyService.REMINDER, "2")),
                lookUp("(?:我来)?接班" + NUMBERED, said -> on(SHIFT, said.key, DutyService.SWAP, "1")),
                fixed("做完了?" + NUMBERED, said -> attempt(VolunteerService.TASK, said.number(), "1", said.words)),
                lookUp(
                        "(?:我[来要想])?监督(?:工程|施工)?" + NUMBERED,
                        said -> references
                                .find(WORKS, said.key)
                                .map(works -> call("volunteer-skills", 0, WATCHING, ""))),
                lookUp(
                        "参加协商" + GAP + "*([A-Za-z0-9]{4}-?[A-Za-z0-9]{4})",
                        said -> references
                                .invitation(said.key)
                                .defaultIfEmpty(said.key)
                                .map(code -> call("negotiation", 0, code, ""))),
                lookUp(
                        "不同意协商" + NUMBERED,
                        said -> references
                                .find(TERMS, said.key)
                                .map(terms -> call(NegotiationService.TERMS, terms, "2", said.words))
                                .defaultIfEmpty(OUTDATED)),
                lookUp(
                        "(?:陈述|诉求|提出)[\\s:：]++(?:([0-9]{3,6})" + GAP + "++)?(.{1,300})",
                        said -> calls.state(said.key, said.words, said.context)),
                fixed("撤回议题" + PERHAPS_NUMBERED, said -> call(FormerTopicCommands.WITHDRAW, said.number(), "", "")),
                fixed(
                        "交办(?:" + GAP + "*议题)?" + NUMBERED,
                        said -> call(FormerTopicCommands.HAND_OUT, said.number(), said.words, "")),
                fixed("[请叫找问]能人" + NUMBERED, said -> call(VolunteerCallCommand.NAME, said.number(), said.words, "")),
                lookUp(
                        "我?(?:不监督了?|退出监督|取消监督)" + PERHAPS_NUMBERED,
                        said -> references
                                .find(WORKS, said.key)
                                .defaultIfEmpty(said.number())
                                .map(works -> call(FormerWorksCommands.UNWATCH, works, "", ""))));
    }

    private List<Form> taps() {
        String id = ":([0-9]{1,9})(?::(.{1,40}))?";
        return List.of(
                lookUp("topic:vote" + id, tap -> calls.vote(tap.number(), tap.words)),
                fixed("topic:rate" + id, tap -> call("topic-rating", tap.number(), tap.words, "")),
                fixed("topic:support" + id, tap -> call(SupportCommand.NAME, tap.number(), "", "")),
                lookUp("canvass" + id, tap -> calls.answerQuestionnaire(tap.key, tap.words)),
                lookUp(
                        "occasion:sign-up" + id,
                        tap -> calls.signUp(tap.key, tap.words).defaultIfEmpty(OUTDATED)),
                fixed("occasion:rate" + id, tap -> call("activity-rating", tap.number(), tap.words, "")),
                lookUp("duty:take" + id, tap -> on(SHIFT, tap.key, DutyService.SWAP, "1")),
                lookUp(
                        "agreement:confirm" + id,
                        tap -> on(TERMS, tap.key + ":" + tap.words, NegotiationService.TERMS, "1")),
                lookUp("agreement:refuse" + id, tap -> on(TERMS, tap.key, NegotiationService.TERMS, "2")),
                lookUp("agreement:kept" + id, tap -> on(AGREEMENT, tap.key, NegotiationService.FOLLOW_UP, "1")),
                lookUp("agreement:broken" + id, tap -> on(AGREEMENT, tap.key, NegotiationService.FOLLOW_UP, "2")),
                fixed("talent:yes" + id, tap -> call(VolunteerService.REQUEST, tap.number(), "1", "")),
                fixed("talent:no" + id, tap -> call(VolunteerService.REQUEST, tap.number(), "2", "")),
                fixed("care:seen" + id, tap -> call(VisitService.DOOR, tap.number(), "1", "")),
                fixed("care:no_answer" + id, tap -> call(VisitService.DOOR, tap.number(), "2", "")),
                fixed("care:reached" + id, tap -> call(VisitService.PHONE, tap.number(), "1", "")),
                fixed("care:not_reached" + id, tap -> call(VisitService.PHONE, tap.number(), "2", "")),
                fixed("works:watch" + id, tap -> call("volunteer-skills", 0, WATCHING, "")),
                lookUp("works:good" + id, tap -> on(WORKS, tap.key, FormerWorksCommands.GOOD, tap.words)),
                lookUp("works:bad" + id, tap -> on(WORKS, tap.key, FormerWorksCommands.BAD, tap.words)));
    }

    @Override
    public Mono<Call> ofText(String words, MessageContext context) {
        return first(lines, words.strip(), context);
    }

    @Override
    public Mono<Call> ofTap(String id, MessageContext context) {
        return events.of(id, context).isPresent() ? Mono.empty() : meaningOfTap(id, context);
    }

    /** Returns the command of a button, even if one of the office's scripts handles the tap. */
    Mono<Call> meaningOfTap(String id, MessageContext context) {
        return first(taps, id, context);
    }

    @Override
    public Mono<Call> ofScan(String scene) {
        Matcher signIn = SIGN_IN_SCENE.matcher(scene);
        return signIn.matches() ? calls.signIn(signIn.group(1)) : Mono.empty();
    }

    private static Mono<Call> first(List<Form> forms, String text, MessageContext context) {
        for (Form form : forms) {
            Matcher found = form.pattern.matcher(text);
            if (found.matches()) {
                String key = Objects.requireNonNullElse(found.group(1), "");
                String words = found.groupCount() < 2 ? "" : Objects.requireNonNullElse(found.group(2), "");
                return form.meaning.apply(new Match(key, words, context));
            }
        }
        return Mono.empty();
    }

    /** Chooses an option of a command whose subject has a new number. */
    private Mono<Call> on(FormerReferenceRepository.Kind kind, String key, String command, String option) {
        return references
                .find(kind, key)
                .map(id -> call(command, id, option, ""))
                .defaultIfEmpty(OUTDATED);
    }

    private static Form lookUp(String regex, Function<Match, Mono<Call>> meaning) {
        return new Form(Pattern.compile(regex, Pattern.DOTALL), meaning);
    }

    private static Form fixed(String regex, Function<Match, Call> meaning) {
        return lookUp(regex, match -> Mono.just(meaning.apply(match)));
    }
}
