package org.bandeng.conversation;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.ResidentRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.history.Transcript;
import org.bandeng.dialog.DialogFrame;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.notification.Notice;
import org.bandeng.notification.NotificationService;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Handles a voice message that the bot cannot read. It may be a call for help, so a person is asked to listen. */
@Component
@RequiredArgsConstructor
public class UntranscribedVoice {

    /** People speak in several messages, and staff can be sent only a few. */
    private static final Duration ONE_ALERT_WITHIN = Duration.ofMinutes(10);

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    private final DialogRunner dialogs;
    private final StaffHandover handover;
    private final ResidentRepository residents;
    private final StaffRepository staff;
    private final Transcript transcript;
    private final NotificationService notifications;
    private final Clock clock;

    /** Alerts staff, gives the emergency numbers and, unless somebody is already helping, asks for text. */
    public Mono<TurnResult> handle(MessageContext context) {
        // In an emergency, the card gives the number.
        boolean brief = context.before().isInEmergency(clock.instant());
        boolean english = context.resident().writesEnglish();
        String numbers = notifications.text(
                Notice.of(english ? "english-voice-received" : brief ? "voice-received-brief" : "voice-received"));
        boolean inEmergency = brief && !context.isInDialog();
        Mono<TurnResult> reply = handover.isTakenOver(context)
                .flatMap(taken -> taken || inEmergency || english
                        ? Mono.just(TurnResult.of(numbers, context.before()))
                        : askForText(context).map(result -> result.precededBy(numbers)));
        return reply.delayUntil(result -> residents.handOver(context.sender()).then(alertStaff(context)));
    }

    /** Drops the menu of an earlier voice message, because it is no question of a report. */
    static MessageContext withoutMenu(MessageContext given) {
        DialogFrame top = given.dialogState().top();
        boolean menu = top != null
                && given.release().scripts().of(top).filter(Script::isFallback).isPresent();
        return menu ? given.with(given.before().withoutTop()) : given;
    }

    private Mono<TurnResult> askForText(MessageContext given) {
        MessageContext context = withoutMenu(given);
        if (context.subjects().staff() && !context.isInDialog()) {
            // The menu has a resident's problems, and would take a colleague's next words about their job.
            return Mono.just(TurnResult.of(context.render("job-voice", Map.of()), context.before()));
        }
        return dialogs.runTurn(
                context, Input.Event.of("voice", Map.of("inside", String.valueOf(context.isInDialog()))));
    }

    /** The handover already alerts the inbox and the group robot. This reaches those who have linked their WeChat. */
    private Mono<Void> alertStaff(MessageContext context) {
        return transcript
                .hasOtherVoiceSince(
                        context.sender(), context.messageId(), clock.instant().minus(ONE_ALERT_WITHIN))
                .filter(alerted -> !alerted)
                .flatMapMany(first -> staff.findOfficeStaffWithPushes())
                .filter(member -> member.role().isAtLeast(StaffMember.Role.DISPATCHER)
                        && !context.sender().equals(member.weChat()))
                .concatMap(member -> notifications.sendToStaff(
                        member.id(),
                        Notice.of("work-voice")
                                .with("time", LocalDateTime.now(clock).format(TIME))))
                .then();
    }
}
