package org.bandeng.inbox.account.web;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.account.AuditLog.Action;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;

/** Puts the paths and codes of audit entries into words when they are shown, so that old entries get them too. */
record AuditWording(MessageSource messages, Locale language, Map<StaffId, String> names) {

    private static final Pattern ID = Pattern.compile("(?:^people/|^|/)([0-9]{1,18})(?=/|$)");
    private static final Pattern TEMPLATE = Pattern.compile("^templates/[^/]+");
    private static final Pattern REFUSAL = Pattern.compile("\\brefused(?:: (.+))?$");
    private static final Pattern WORD = Pattern.compile("[A-Za-z][\\w.-]*");

    /** Their subject is evidence: a user name or an address as it was given. */
    private static final Set<Action> VERBATIM =
            Set.of(Action.LOGIN, Action.LOGIN_FAILED, Action.REFUSED, Action.READ_API, Action.API_CHANGE);

    /** Turns 6/invitation into 给赵师傅发邀请码. A subject without a message is shown as recorded. */
    String subject(Action action, String subject) {
        if (VERBATIM.contains(action)) {
            return subject;
        }
        Matcher id = ID.matcher(TEMPLATE.matcher(subject).replaceFirst("templates"));
        String target = id.find() ? id.group(1) : "";
        if (!target.isEmpty() && (action == Action.STAFF || subject.startsWith("people/"))) {
            target = names.getOrDefault(new StaffId(Long.parseLong(target)), target);
        }
        String form = id.replaceFirst("").replaceFirst("^/", "").replace('/', '.');
        return form.isEmpty()
                ? target
                : find("audit.action." + form, target)
                        .or(() -> find("nav." + form))
                        .or(() -> find("dialogs.file." + form))
                        .orElse(subject);
    }

    String detail(Action action, String detail) {
        if (action == Action.EXPORT && detail.contains("=")) {
            return filterOf(detail);
        }
        String plain = detail.replace("signed link", find("audit.by-link").orElseThrow());
        String text = REFUSAL.matcher(action == Action.HOUSEHOLDS ? plain.replace("&", " · ") : plain)
                .replaceFirst(refusal -> Matcher.quoteReplacement(find("audit.not-done", reason(refusal.group(1)))
                        .orElseThrow()
                        .strip()));
        // The detail of a staff account begins with its user name, which may be "admin".
        return WORD.matcher(text)
                .replaceAll(word -> action == Action.STAFF && word.start() == 0
                        ? word.group()
                        : find("audit.word." + action.code() + "." + word.group())
                                .orElse(word.group()));
    }

    /** Turns the query of an export into the filter's words. A part that has none is evidence, and stays as it is. */
    private String filterOf(String query) {
        return Stream.of(query.split("&", -1))
                .filter(part -> !part.endsWith("="))
                .map(part -> {
                    String[] pair = part.split("=", 2);
                    String value = pair[pair.length - 1];
                    String words = Stream.of("inbox.view.", "status.", "level.")
                            .filter(group -> group.endsWith(pair[0] + "."))
                            .flatMap(group -> find(group + value).stream())
                            .findFirst()
                            .orElse(value);
                    return find("audit.filter." + pair[0], words).orElse(part);
                })
                .collect(Collectors.joining(" · "));
    }

    private String reason(@Nullable String code) {
        return Stream.of("rejected.", "staff.", "account.")
                .flatMap(prefix -> find(prefix + code, "…").stream())
                .findFirst()
                .orElse("");
    }

    private Optional<String> find(String key, Object... values) {
        return Optional.ofNullable(messages.getMessage(key, values, "", language))
                .filter(words -> !words.isBlank());
    }
}
