package org.bandeng.ticket.chat;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the colleague whom an assignee names as people do: 钱师傅 is also 老钱. */
@Component
@RequiredArgsConstructor
class Colleagues {

    private static final int LONGEST_NAME = 4;
    private static final Pattern RECIPIENT = Pattern.compile("(?<![别不要]|[别不要][转交])[给让转找叫换](?=(\\p{IsHan}{2,3}))");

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

    /** Finds whom the words give a job to. Those after 转派 may also be a reason that only mentions somebody. */
    Mono<StaffMember> recipientIn(String words) {
        return words.length() <= LONGEST_NAME
                ? namedIn(words)
                : Flux.fromStream(RECIPIENT.matcher(words).results())
                        .concatMap(found -> namedIn(found.group(1)))
                        .next();
    }

    private static boolean callsBySurname(String words, String name) {
        String surname = name.substring(0, 1);
        return Stream.of("老" + surname, "小" + surname, surname + "师傅", surname + "工", surname + "姐", surname + "哥")
                .anyMatch(words::contains);
    }
}
