package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.session.ReactiveSessionRepository;
import org.springframework.session.Session;

@Tag(Tags.SLOW)
class EndedSessionIT {

    @Test
    void aRequestDuringTheLogoutNeitherFailsNorRevivesTheSession() {
        ReactiveSessionRepository<?> sessions = TestEnvironment.program().bean(ReactiveSessionRepository.class);

        assertThat(sessions.findById(saveAfterLogout(sessions)).block()).isNull();
    }

    private static <S extends Session> String saveAfterLogout(ReactiveSessionRepository<S> sessions) {
        S created = sessions.createSession().block();
        sessions.save(created).block();
        S inUse = sessions.findById(created.getId()).block();
        inUse.setAttribute("page", "alerts");
        sessions.deleteById(inUse.getId()).block();
        sessions.save(inUse).block();
        return inUse.getId();
    }
}
