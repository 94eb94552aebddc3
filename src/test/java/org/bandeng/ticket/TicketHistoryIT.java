package org.bandeng.ticket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.bandeng.community.ResidentId;
import org.bandeng.community.StaffId;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** Any sequence of commands preserves a ticket's invariants and is fully recorded in its history. */
@Tag(Tags.FUZZING)
class TicketHistoryIT {

    private static final int COMMANDS = 60;

    private final TestProgram program = TestEnvironment.program();
    private final TicketService ticketService = program.bean(TicketService.class);
    private final TicketRepository tickets = program.bean(TicketRepository.class);

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void randomCommandsKeepTheInvariants(long seed) {
        Random random = new Random(seed);
        TestResident resident = TestResident.of(program);
        resident.event("subscribe", "");
        StaffId wang = Staff.wangFang(program).id();
        Ticket ticket =
                ticketService.open(newTicket(resident, random), Actor.RESIDENT).block();
        int done = 0;
        for (int i = 0; i < COMMANDS; i++) {
            TicketCommand command = command(random, wang);
            Ticket before = tickets.byNumber(ticket.number()).block();
            boolean possible = before.allows(command.action(), command.actor());
            Ticket after = ticketService
                    .change(ticket.number(), command)
                    .onErrorResume(IllegalTicketActionException.class, refused -> Mono.empty())
                    .block();
            // A ticket at the top level cannot be escalated.
            if (command.action() != TicketAction.ESCALATE) {
                assertThat(after != null).as("%s of %s", command, before).isEqualTo(possible);
            }
            if (after != null) {
                done++;
                SampleTickets.keepsItsPromises(after);
                assertThat(after)
                        .as("what is returned is what is kept")
                        .isEqualTo(tickets.byNumber(ticket.number()).block());
            }
        }

        Ticket last = Objects.requireNonNull(tickets.byNumber(ticket.number()).block());
        List<TicketEvent> history = tickets.history(last).collectList().block();
        assertThat(last.version()).isEqualTo(history.size()).isGreaterThanOrEqualTo(done);
        assertThat(history.get(history.size() - 1).ticket())
                .as("the row is what the last event says")
                .isEqualTo(last);
        addsUp(history);
        assertThat(program.value("""
                        select (accepted_at, resolved_at) is not distinct from (
                            (select min(at) from ticket_event where ticket_id = t.id and type = 'accept'),
                            (select max(at) from ticket_event where ticket_id = t.id and type = 'resolve'))
                        from ticket t where id =\s""" + last.id().value()))
                .as("the times for statistics are those of the events")
                .isEqualTo(true);
    }

    /** Checks that each event is an allowed transition from the previous state, in chronological order. */
    private static void addsUp(List<TicketEvent> history) {
        for (int i = 1; i < history.size(); i++) {
            Ticket before = history.get(i - 1).ticket();
            TicketEvent event = history.get(i);
            assertThat(before.allows(event.action()))
                    .as("%s after %s", event, before.status())
                    .isTrue();
            assertThat(event.at()).isAfterOrEqualTo(history.get(i - 1).at());
            assertThat(event.version()).isEqualTo(i + 1);
            boolean anew = event.action() == TicketAction.RECATEGORIZE || event.action() == TicketAction.RELOCATE;
            if (!anew) {
                assertThat(event.ticket().status()).isEqualTo(event.action().leadsTo(before.status()));
            }
        }
    }

    private NewTicket newTicket(TestResident resident, Random random) {
        long id = (long) program.value("select id from resident where open_id = '" + resident.openId() + "'");
        List<String> categories = List.of("lighting", "noise", "other", "property-mgmt");
        return new NewTicket(
                new ResidentId(id),
                categories.get(random.nextInt(categories.size())),
                "试一试",
                "试一试",
                "试一试",
                null,
                "某处",
                random.nextInt(4) == 0);
    }

    private static TicketCommand command(Random random, StaffId wang) {
        List<TicketAction> actions = new ArrayList<>(List.of(TicketAction.values()));
        actions.removeAll(
                List.of(TicketAction.OPEN, TicketAction.MERGE, TicketAction.UNMERGE, TicketAction.UNDO_REOPEN));
        // Withdraw and close are usually left out; otherwise most tickets would end early.
        actions.removeAll(random.nextInt(5) > 0 ? List.of(TicketAction.WITHDRAW, TicketAction.CLOSE) : List.of());
        TicketAction action = actions.get(random.nextInt(actions.size()));
        Actor.Kind kind = Actor.Kind.values()[random.nextInt(Actor.Kind.values().length)];
        StaffId staff = kind == Actor.Kind.STAFF || kind == Actor.Kind.STEWARD ? wang : null;
        Actor actor = new Actor(kind, staff);
        if (action == TicketAction.WAIT) {
            OnHold.Reason what = OnHold.Reason.values()[random.nextInt(OnHold.Reason.values().length)];
            return TicketCommand.hold(actor, what, TestTime.now().plus(Duration.ofDays(1)), "等一等");
        }
        TicketCommand command = TicketCommand.of(action, actor, "随便");
        return action == TicketAction.DISPATCH && random.nextBoolean()
                ? command.withAssignee(wang).withLevel(Level.values()[1 + random.nextInt(3)])
                : command;
    }

    @Test
    void ticketEventsCannotBeUpdated() {
        TestResident.of(program).reports("3号楼2单元楼道灯坏了");

        assertThatThrownBy(() -> program.rows("update ticket_event set level = 'street'"))
                .hasMessageContaining("append-only");
    }
}
