package org.bandeng.inbox;

import java.util.List;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.TicketNumber;
import org.springframework.http.HttpMethod;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.pattern.PathPattern;

/**
 * Fills the program's request mappings with the ids of one case, so that a walk also tries the pages that are added later.
 *
 * @param other stands for any other id, such as that of a topic or a building
 */
record Routes(TicketNumber ticket, long resident, long medium, long message, long other) {

    /** Returns the addresses with a prefix, without the stream of changes, which never ends. */
    List<String> under(String prefix, HttpMethod method, TestProgram program) {
        return program
                .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                .getHandlerMethods()
                .keySet()
                .stream()
                .filter(mapping ->
                        mapping.getMethodsCondition().getMethods().contains(RequestMethod.valueOf(method.name())))
                .flatMap(mapping -> mapping.getPatternsCondition().getPatterns().stream())
                .map(PathPattern::getPatternString)
                .filter(pattern -> pattern.startsWith(prefix) && !pattern.equals("/inbox/live"))
                .map(this::filled)
                .sorted()
                .toList();
    }

    private String filled(String pattern) {
        return pattern.replace("{number}", ticket.toString())
                .replace("/media/{id}", "/media/" + medium)
                .replaceAll("/residents/\\{(id|resident)}", "/residents/" + resident)
                .replace("{message}", String.valueOf(message))
                .replace("{action}", "note")
                .replace(":[0-9]+}", "}")
                .replace(":[0-9]{1,18}}", "}")
                .replace(":[1-9][0-9]{0,17}}", "}")
                .replaceAll("\\{[a-z]+:([a-z]+)\\|[^}]*}", "$1")
                .replaceAll("\\{[a-z]+}", String.valueOf(other));
    }
}
