package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.bandeng.account.AuditLog;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffMember.Role;
import org.bandeng.data.Sql;
import org.bandeng.support.Tags;
import org.bandeng.support.TestTime;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.http.HttpMethod;
import org.springframework.mock.http.server.reactive.MockServerHttpRequest;
import org.springframework.mock.web.server.MockServerWebExchange;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import reactor.core.publisher.Mono;

@Tag(Tags.SLOW)
class AuditFilterTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/inbox?text=138",
                "/inbox/rows?text=138",
                "/%69nbox?text=138",
                "/inbox/%72ows?text=138",
                "/inbox;a=b/queue;c?text=138",
                "/inbox?%74ext=138"
            })
    void recordsASearchHoweverItIsSpelled(String address) {
        assertThat(subjects(get(address))).containsExactly("search");
    }

    @ParameterizedTest
    @CsvSource({"Text, 138", "Te-xt, 138", "Content-Type, application/x-www-form-urlencoded"})
    void recordsASearchInAHeaderOrBody(String header, String value) {
        assertThat(subjects(get("/inbox/rows").header(header, value))).containsExactly("search");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/inbox", "/inbox/rows?view=mine", "/inbox/alerts?text=138"})
    void recordsNothingWithoutASearch(String address) {
        assertThat(subjects(get(address))).isEmpty();
    }

    private static MockServerHttpRequest.BaseBuilder<?> get(String address) {
        return MockServerHttpRequest.method(HttpMethod.GET, URI.create(address));
    }

    private static List<String> subjects(MockServerHttpRequest.BaseBuilder<?> request) {
        List<String> subjects = new ArrayList<>();
        AuditLog log = new AuditLog(Mockito.mock(Sql.class), TestTime.CLOCK, Duration.ZERO) {
            @Override
            public Mono<Void> record(
                    Action action, @Nullable StaffUser user, String subject, String detail, String address) {
                return Mono.fromRunnable(() -> subjects.add(subject));
            }
        };
        new AuditFilter(log)
                .filter(MockServerWebExchange.from(request), passed -> Mono.empty())
                .contextWrite(ReactiveSecurityContextHolder.withAuthentication(
                        new TestingAuthenticationToken(SampleUsers.withRole(Role.DISPATCHER), "")))
                .block();
        return subjects;
    }
}
