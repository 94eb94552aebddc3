package org.bandeng.simulation;

import java.time.Clock;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.bandeng.sandbox.Phone;
import org.bandeng.sandbox.Phone.Interaction;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;

/** One person's WeChat. What it has not shown, the person does not know. */
final class Handset {

    private final Phone phone;
    private final TestResident sender;
    private final Clock clock;
    private final Set<Phone.Line> read = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Arrival> unread = new ArrayList<>();
    private String lastMessage = "";

    Handset(TestProgram program, Phone phone) {
        this.phone = phone;
        clock = program.bean(Clock.class);
        sender = TestResident.known(phone.openId(), program.address(), clock);
        phone.setFollowing(true);
    }

    String openId() {
        return phone.openId();
    }

    void follows() {
        sends(Interaction.TAPPED_OR_FOLLOWED, () -> sender.event("subscribe", ""));
    }

    void unfollows() {
        phone.setFollowing(false);
        sender.event("unsubscribe", "");
    }

    String says(String words) {
        return sends(Interaction.WROTE, () -> sender.says(words));
    }

    String taps(String choice, String caption) {
        return sends(Interaction.TAPPED_OR_FOLLOWED, () -> sender.taps(choice, caption));
    }

    private String sends(Interaction interaction, Supplier<String> call) {
        phone.renewQuota(interaction, clock.instant());
        String answer = call.get();
        unread.addAll(Arrival.split(answer, false, LocalDateTime.now(clock)));
        return answer;
    }

    /** Returns what has arrived since the last call, in order. */
    List<Arrival> read() {
        List<Arrival> arrived = new ArrayList<>(unread);
        unread.clear();
        phone.lines().stream()
                .filter(read::add)
                .forEach(line -> arrived.addAll(
                        Arrival.split(line.text(), line.from().equals("template"), LocalDateTime.now(clock))));
        arrived.forEach(arrival -> lastMessage = arrival.text());
        return arrived;
    }

    /** Returns the number of a choice in the last message, if that is a numbered menu about the ticket. */
    Optional<String> numberOf(TicketState ticket, String caption) {
        return Arrival.about(lastMessage, ticket)
                .lines()
                .filter(line -> line.endsWith(". " + caption))
                .map(line -> line.substring(0, 1))
                .findFirst();
    }

    /** Returns the id of a choice in the latest menu about the ticket that has it. */
    Optional<String> offeredChoice(TicketState ticket, String start) {
        return phone.lines().stream()
                .filter(line -> !Arrival.about(line.text(), ticket).isEmpty())
                .flatMap(line -> line.choices().keySet().stream().filter(id -> id.startsWith(start)))
                .reduce((earlier, later) -> later);
    }
}
