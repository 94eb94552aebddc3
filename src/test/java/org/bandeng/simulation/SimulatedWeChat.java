package org.bandeng.simulation;

import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.bandeng.notification.ManualRelay;
import org.bandeng.sandbox.Fault;
import org.bandeng.sandbox.Faults;
import org.bandeng.sandbox.Phones;
import org.bandeng.sandbox.QueuedEvents;
import org.bandeng.sandbox.SimulatedRights;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.wechat.ApiCircuitBreaker;
import org.bandeng.wechat.WeChatAccount.Credentials;
import org.bandeng.wechat.rights.AccountKind;
import org.bandeng.wechat.rights.AccountRights;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.jdbc.core.JdbcTemplate;

/** The sandbox's WeChat with its window, its quota and its faults. Like the clock, it moves only in a step. */
final class SimulatedWeChat {

    /** More than a month can change the account's rights. */
    private static final int VERSIONS_A_MONTH = 10_000;

    private final TestProgram program;
    private final ManualRelay relay;
    private long months;

    /** Not annotated, so that component scanning skips it. */
    static class Parts {
        @Bean
        @Primary
        QueuedEvents queuedEvents(Credentials account, Phones phones, Environment environment, Clock clock) {
            return new QueuedEvents(account, phones, environment, clock);
        }

        /** The sandbox's own client gives up after five seconds, which a busy machine may need. So tests sign for themselves. */
        @Bean
        static BeanPostProcessor knownToken() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return bean instanceof Credentials own
                            ? new Credentials(
                                    own.appId(),
                                    own.secret(),
                                    List.of(TestResident.TOKEN),
                                    own.cryptos(),
                                    own.apiBaseUrl(),
                                    own.pageBaseUrl())
                            : bean;
                }
            };
        }
    }

    SimulatedWeChat(TestProgram program) {
        this.program = program;
        relay = new ManualRelay(program);
        play(AccountKind.VERIFIED_SERVICE);
    }

    Handset newHandset() {
        String openId = "oSandbox" + UUID.randomUUID().toString().replace("-", "");
        return new Handset(program, program.bean(Phones.class).find(openId).orElseThrow());
    }

    /** Follows the restored database. The program ignores rights whose version is older than those that it knows. */
    void reset(JdbcTemplate database) {
        database.update("update account_rights set version = ?", ++months * VERSIONS_A_MONTH);
        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        redis.keys("bandeng:{wechat:*").concatMap(redis::delete).blockLast();
        fails(Set.of());
        play(AccountKind.VERIFIED_SERVICE);
    }

    void play(AccountKind kind) {
        program.bean(SimulatedRights.class).play(kind);
        program.bean(AccountRights.class).check().block();
    }

    void fails(Set<Fault> faults) {
        program.bean(Faults.class).set(faults);
    }

    boolean isFailing() {
        return !program.bean(Faults.class).all().isEmpty();
    }

    /** Redis ends a block by the real clock, so the simulation ends it whenever its own clock has moved. */
    void endBlocks() {
        program.bean(ApiCircuitBreaker.class).reset().block();
    }

    void deliver() {
        relay.sendDue();
        program.bean(QueuedEvents.class).postAll();
    }
}
