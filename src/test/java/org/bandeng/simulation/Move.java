package org.bandeng.simulation;

import java.time.LocalDateTime;
import java.util.Map;
import java.util.stream.Stream;

/** A step whose actor and ticket have been looked up. A kind of step without one of them must not ask for it. */
record Move(Town town, Person actor, TicketState ticket, String value, Map<String, TicketState> labelled) {

    /** Days from now and the hour. Few hours, so that visits collide. */
    static final String[] VISITS = {"1@10", "1@15", "1@15", "2@10", "2@15", "6@10", "20@15"};

    /** Building and unit. */
    static final String[] STAIRWELLS = {"3-1", "3-2", "5-1", "5-2"};

    long number() {
        return ticket.number();
    }

    String says(String words) {
        return town.says(actor, words);
    }

    /** Sends a form of the ticket's page in the inbox. */
    boolean submits(String action, String... fields) throws Exception {
        String[] all = Stream.concat(Stream.of(fields), Stream.of("version=" + ticket.version()))
                .toArray(String[]::new);
        return town.submits(actor, "/inbox/tickets/" + number() + "/" + action, all);
    }

    LocalDateTime visit() {
        String[] parts = value.split("@", -1);
        return town.now().toLocalDate().plusDays(Long.parseLong(parts[0])).atTime(Integer.parseInt(parts[1]), 0);
    }

    String spokenVisit() {
        LocalDateTime time = visit();
        return "%d月%d日%s%d点"
                .formatted(
                        time.getMonthValue(),
                        time.getDayOfMonth(),
                        time.getHour() < 12 ? "上午" : "下午",
                        time.getHour() % 12);
    }

    String stairwell() {
        return town.building(value.substring(0, 1)) + value.substring(2) + "单元";
    }

    /** Taps a choice of the latest message about the ticket that has reached the actor with it. */
    boolean tapsOffered(String command, String caption) {
        return town.chooses(actor, ticket, command, caption).isPresent();
    }
}
