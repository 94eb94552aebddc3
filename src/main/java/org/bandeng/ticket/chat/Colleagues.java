package org.bandeng.ticket.chat;

import java.util.function.Predicate;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds the colleague whom an assignee names as people do: 钱师傅 is also 老钱. */
@Component
@RequiredArgsConstructor
class Colleagues {

    private final StaffRepository staff;

    /** Returns empty unless exactly one colleague who can be told is named. A whole name comes before a surname. */
    Mono<StaffMember> namedIn(String words) {
        return staff.findActive()
                .filter(StaffMember::isReachable)
                .collectList()
                .flatMap(all -> Mono.justOrEmpty(Stream.<Predicate<String>>of(
                                words.strip()::equals, words::contains, name -> callsBySurname(words, name))
                        .map(names -> all.stream()
                                .filter(member -> names.test(member.name()))
                                .toList())
                        .filter(named -> !named.isEmpty())
                        .findFirst()
                        .filter(named -> named.size() == 1)
                        .map(named -> named.get(0))));
    }

    /** The words after 转派 may also be just a reason that mentions somebody. */
    static boolean namesRecipient(String words) {
        return words.matches("(?s).{2,4}|.*[给让转交找叫换].*");
    }

    private static boolean callsBySurname(String words, String name) {
        String surname = name.substring(0, 1);
        return Stream.of("老" + surname, "小" + surname, surname + "师傅", surname + "工", surname + "姐", surname + "哥")
                .anyMatch(words::contains);
    }
}
