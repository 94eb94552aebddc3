package org.bandeng.ticket.chat;

import java.util.Map;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.DialogActionExecutor;
import org.bandeng.conversation.MessageContext;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Passes each dialog action to the component that executes it. Its changes are stored with the turn. */
@Component
@RequiredArgsConstructor
class TicketActionExecutor implements DialogActionExecutor {

    private final TicketLookup lookup;
    private final ReportActions reports;
    private final FollowUpActions followUps;
    private final CorrectionActions corrections;
    private final ResidentActions residentActions;
    private final AssigneeCommands assigneeCommands;

    @Override
    public Mono<Input.Outcome> execute(DialogAction action, MessageContext context) {
        return Mono.defer(() -> dispatch(action, context));
    }

    private Mono<Input.Outcome> dispatch(DialogAction action, MessageContext context) {
        return switch (action) {
            case DialogAction.FindTickets _ -> lookup.find(context);
            case DialogAction.FindTicket one -> values(lookup.findOne(one, context));
            case DialogAction.FindSimilar similar -> values(lookup.similar(similar, context));
            case DialogAction.OpenTicket open -> reports.open(open, context).map(Input.Outcome::of);
            case DialogAction.Join join -> values(reports.join(join, context));
            case DialogAction.AddToTicket add -> values(followUps.add(add, context));
            case DialogAction.KeepWords keep -> silent(followUps.keepWords(keep, context));
            case DialogAction.Urge urge -> values(followUps.urge(urge, context));
            case DialogAction.Complain complaint -> values(followUps.complain(complaint, context));
            case DialogAction.Reopen reopen -> values(followUps.reopen(reopen, context));
            case DialogAction.Withdraw withdraw -> values(followUps.withdraw(withdraw, context));
            case DialogAction.Restore restore -> values(followUps.restore(restore, context));
            case DialogAction.LocateTicket locate -> values(corrections.locate(locate, context));
            case DialogAction.Recategorize category -> values(corrections.recategorize(category, context));
            case DialogAction.ReplaceCategory category -> values(corrections.replaceCategory(category, context));
            case DialogAction.Prioritize priority -> values(corrections.prioritize(priority, context));
            case DialogAction.RaiseAlarm alarm -> values(corrections.raiseAlarm(alarm, context));
            case DialogAction.LowerAlarm alarm -> values(corrections.lowerAlarm(alarm, context));
            case DialogAction.NoteParking parking -> values(corrections.noteParking(parking, context));
            case DialogAction.Merge merge -> values(corrections.merge(merge, context));
            case DialogAction.Rate rate -> values(residentActions.rate(rate, context));
            case DialogAction.RetractRating retract -> values(residentActions.retractRating(retract, context));
            case DialogAction.DeclineSurvey decline -> silent(residentActions.decline(decline, context));
            case DialogAction.Remark remark -> silent(residentActions.remark(remark, context));
            case DialogAction.HandOver handOver -> silent(residentActions.handOver(handOver, context));
            case DialogAction.HandBack _ -> silent(residentActions.handBack(context));
            case DialogAction.MoveAway _ -> silent(residentActions.moveAway(context));
            case DialogAction.BindHome home -> silent(residentActions.bindHome(home, context));
            case DialogAction.SaveContact contact -> silent(residentActions.saveContact(contact, context));
            case DialogAction.Work work -> assigneeCommands.execute(work, context);
            case DialogAction.FindAnswer _, DialogAction.Bench _ ->
                throw new IllegalArgumentException("Nobody carries out " + action.getClass());
        };
    }

    private Mono<Input.Outcome> values(Mono<Map<String, String>> variables) {
        return variables.flatMap(lookup::withStanding).map(Input.Outcome::of);
    }

    private static Mono<Input.Outcome> silent(Mono<?> change) {
        return change.thenReturn(Input.Outcome.of(Map.of()));
    }
}
