package org.bandeng.inbox.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.account.AuditLog.Action;
import org.bandeng.community.StaffId;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.MessageSource;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;

/** Whatever the audit log records has Chinese words. */
@Tag(Tags.SLOW)
class AuditWordingIT {

    private static final Pattern CHOICE = Pattern.compile("\\{\\w+:([a-z|-]+)}");

    private final TestProgram program = TestEnvironment.program();
    private final MessageSource messages = program.bean("messageSource", MessageSource.class);
    private final AuditWording words = new AuditWording(messages, Locale.CHINA, Map.of(new StaffId(6), "赵师傅"));

    @Test
    void everyActionHasWords() {
        assertThat(Action.values())
                .allSatisfy(action -> assertThat(messages.getMessage("audit." + action.code(), null, Locale.CHINA))
                        .doesNotContainPattern("[a-z]"));
    }

    @Test
    void everyAuditedRouteHasWords() {
        List<String> subjects = program
                .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                .getHandlerMethods()
                .keySet()
                .stream()
                .flatMap(route -> route.getPatternsCondition().getPatterns().stream()
                        .flatMap(pattern -> paths(pattern.getPatternString()))
                        .flatMap(path -> route.getMethodsCondition().getMethods().stream()
                                .flatMap(method -> shown(method.asHttpMethod(), path))))
                .toList();

        assertThat(subjects)
                .contains("给赵师傅发邀请码", "月报")
                .filteredOn(subject -> subject.matches(".*[a-z].*"))
                .isEmpty();
    }

    /** Tickets and conversations have their own history. The rest changes nothing, or only what one colleague sees. */
    @Test
    void everyOtherFormIsAudited() {
        Pattern unaudited = Pattern.compile("/inbox/(tickets/.*|bulk.*|report|report-duplicates|views.*"
                + "|residents/6/(messages|messages/6/again|notes|draft|here|hand-back|tickets|home-visits/6)"
                + "|services/6/test|dialogs|dialogs/6/(check|simulate|story|replay|sentences?|question(/remove)?))");

        assertThat(program
                        .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                        .getHandlerMethods()
                        .keySet()
                        .stream()
                        .filter(route ->
                                route.getMethodsCondition().getMethods().contains(RequestMethod.POST))
                        .flatMap(route -> route.getPatternsCondition().getPatterns().stream())
                        .flatMap(pattern -> paths(pattern.getPatternString()))
                        .filter(path -> path.startsWith("/inbox")
                                && !unaudited.matcher(path).matches()))
                .isNotEmpty()
                .filteredOn(path -> shown(HttpMethod.POST, path).findAny().isEmpty())
                .isEmpty();
    }

    @Test
    void storedEntriesKeepTheirMeaning() {
        assertThat(words.subject(Action.DIRECTORY, "people/6/invitation")).isEqualTo("给赵师傅发邀请码");
        assertThat(words.subject(Action.DOCUMENTS, "6")).isEqualTo("6");
        assertThat(words.subject(Action.LOGIN_FAILED, "test")).isEqualTo("test");
        assertThat(words.detail(Action.EXPORT, "status=accepted&text=&from=2026-11-01&view=all"))
                .isEqualTo("已接单 · 从 2026-11-01 · 全部");
        assertThat(words.detail(Action.STAFF, "admin: admin")).isEqualTo("admin: 管理员");
        assertThat(words.detail(Action.SETUP, "refused: verification-file")).startsWith("没有办成。这不是");
    }

    private static Stream<String> paths(String pattern) {
        Matcher choice = CHOICE.matcher(pattern);
        return choice.find()
                ? Stream.of(choice.group(1).split("\\|")).flatMap(each -> paths(choice.replaceFirst(each)))
                : Stream.of(pattern.replaceAll("\\{[^/]*}", "6"));
    }

    private Stream<String> shown(HttpMethod method, String path) {
        Object entry = ReflectionTestUtils.invokeMethod(
                program.bean("auditFilter", Object.class),
                "classify",
                MockServerWebExchange.from(MockServerHttpRequest.method(method, path)));
        return Stream.ofNullable(entry)
                .map(each -> words.subject((Action) field(each, "action"), (String) field(each, "subject")));
    }

    private static Object field(Object entry, String name) {
        return Objects.requireNonNull(ReflectionTestUtils.getField(entry, name));
    }
}
