package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import io.r2dbc.spi.ConnectionFactoryOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.OpenId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.state.ConversationLock;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.notification.OutboxRelay;
import org.bandeng.support.DisconnectableProxy;
import org.bandeng.support.PreparedData;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.wechat.webhook.MessageCrypto;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.r2dbc.autoconfigure.ConnectionFactoryOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Counts the round trips of the commonest turns: on PostgreSQL's socket, and in Redis's driver. */
@Tag(Tags.SLOW)
class RoundTripsIT {

    private static final MessageCrypto KEY = new MessageCrypto(TestEnvironment.AES_KEY, TestEnvironment.APP_ID);
    private static final AtomicInteger REDIS_COMMANDS = new AtomicInteger();

    private static DisconnectableProxy postgreSql;
    private static TestProgram program;

    static class Counters {

        @Bean
        static ConnectionFactoryOptionsBuilderCustomizer throughProxy() {
            return options -> {
                postgreSql = new DisconnectableProxy(
                        (Integer) options.build().getRequiredValue(ConnectionFactoryOptions.PORT));
                options.option(ConnectionFactoryOptions.PORT, postgreSql.port());
            };
        }

        @Bean
        static ClientResourcesBuilderCustomizer countingCommands() {
            return resources -> resources.commandLatencyRecorder(
                    (local, remote, type, first, complete) -> REDIS_COMMANDS.incrementAndGet());
        }
    }

    @BeforeAll
    static void startAnOfficeWithStaff() throws Exception {
        program = TestProgram.start(
                PreparedData.directory(),
                List.of(Counters.class),
                TestEnvironment.arguments("--bandeng.job-interval=1h"));
        // Sending is no part of a turn.
        program.bean(OutboxRelay.class).stop();
        program.bean(DirectoryImportService.class)
                .importFiles(
                        List.of(new DirectoryImportService.NamedFile("people.csv", "name,role,scope\n赵师傅,物业维修,幸福里\n")))
                .block();
        for (StaffMember member :
                program.bean(StaffRepository.class).findActive().toIterable()) {
            assertThat(say(
                            TestResident.of(program),
                            "绑定 "
                                    + program.bean(LinkCodes.class)
                                            .issue(member.id())
                                            .block()))
                    .contains("欢迎您");
        }
    }

    @AfterAll
    static void stop() {
        program.close();
        postgreSql.close();
    }

    @AfterEach
    void forgetTickets() {
        program.rows("update ticket set opened_at = opened_at - interval '1 year'");
    }

    /** A turn that fills a cache takes more, so the least of three counts. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            greeting            | 你好                                            | 您好
            first report        | 3号楼2单元楼道灯坏了                            | 登记好了
            report for today    | 2号楼1单元301马桶堵了                           | 已经通知人了
            emergency           | 3号楼2单元着火了                                | 119
            second report       | 3号楼2单元楼道灯坏了 5号楼1单元垃圾没人清       | 登记好了
            report without place| 楼道灯坏了                                      | ？
            place as answer     | 楼道灯坏了 3号楼2单元                           | 登记好了
            known problem       | 3号楼2单元楼道灯坏了 NEIGHBOUR 3号楼2单元楼道灯不亮    | 已经报过了
            joining             | 3号楼2单元楼道灯坏了 NEIGHBOUR 3号楼2单元楼道灯不亮 是 | 也告诉您
            urging              | 3号楼2单元楼道灯坏了 怎么还没人来               | 催了
            progress            | 3号楼2单元楼道灯坏了 查进度                     | 等待接单
            addition            | 3号楼2单元楼道灯坏了 是五楼那盏                 | 编号
            telephone number    | 2号楼1单元301马桶堵了 13800138000               | 记下了
            picture             | 3号楼2单元楼道灯坏了 PICTURE                    | 照片
            thanks              | 3号楼2单元楼道灯坏了 谢谢                       | 不客气
            rating              | 3号楼2单元楼道灯坏了 RESOLVED 5                 | 谢谢
            unknown question    | 小区的游泳池夏天对外开放吗                      | 编号
            asking for a person | 人工                                            | 工作人员
            """)
    void aTurnKeepsToItsBudget(String turn, String conversation, String reply) throws Exception {
        List<String> steps = List.of(conversation.split(" "));
        int toPostgreSql = Integer.MAX_VALUE;
        int toRedis = Integer.MAX_VALUE;
        for (int run = 0; run < 3; run++) {
            TestResident resident = play(steps.subList(0, steps.size() - 1));
            program.pauseJobs();
            int trips = postgreSql.roundTrips();
            int commands = REDIS_COMMANDS.get();
            assertThat(say(resident, steps.get(steps.size() - 1))).contains(reply);
            toPostgreSql = Math.min(toPostgreSql, postgreSql.roundTrips() - trips);
            toRedis = Math.min(toRedis, REDIS_COMMANDS.get() - commands);
            forgetTickets();
        }
        assertThat(toPostgreSql).as("PostgreSQL for %s", turn).isBetween(2, 5);
        assertThat(toRedis).as("Redis for %s", turn).isEqualTo(2);
    }

    @Test
    void neighboursWhoJoinAtOnceAllFollow() throws Exception {
        TicketNumber number = TestResident.numberIn(say(TestResident.of(program), "3号楼2单元楼道灯坏了"));
        List<TestResident> neighbours = new ArrayList<>();
        while (neighbours.size() < 12) {
            neighbours.add(play(List.of("3号楼2单元楼道灯不亮")));
        }

        List<String> replies = Flux.fromIterable(neighbours)
                .flatMap(neighbour ->
                        Mono.fromCallable(() -> say(neighbour, "是")).subscribeOn(Schedulers.boundedElastic()))
                .collectList()
                .block();

        assertThat(replies).allMatch(reply -> reply.contains("也告诉您"));
        assertThat(program.rows(
                        "select version from ticket join ticket_follower on ticket_id = id where number = " + number))
                .hasSize(12)
                .containsOnly(Map.of("version", 14));
    }

    @Test
    void aCommitWhoseAnswerIsLostStillEndsTheDialog() throws Exception {
        play(List.of("1号楼1单元垃圾没人清"));
        TestResident resident = play(List.of("楼道灯坏了"));
        program.pauseJobs();

        postgreSql.loseAnswer(4);

        assertThat(say(resident, "3号楼2单元")).contains("登记好了");
        assertThat(program.bean(ConversationLock.class)
                        .peek(new OpenId(resident.openId()))
                        .block()
                        .dialogState()
                        .top())
                .isNull();
        assertThat(program.rows("select 1 from ticket join resident r on r.id = resident_id where open_id = '"
                        + resident.openId() + "'"))
                .hasSize(1);
    }

    private static TestResident play(List<String> steps) throws Exception {
        TestResident resident = TestResident.of(program);
        String reply = "";
        for (String step : steps) {
            switch (step) {
                case "NEIGHBOUR" -> resident = TestResident.of(program);
                case "RESOLVED" -> {
                    Staff.wangFang(program).does(TicketAction.ACCEPT, TestResident.numberIn(reply), "");
                    Staff.wangFang(program).does(TicketAction.RESOLVE, TestResident.numberIn(reply), "换了灯泡");
                    program.rows("update delivery set status = 'sent'");
                }
                default -> reply = say(resident, step);
            }
        }
        return resident;
    }

    private static String say(TestResident resident, String words) throws Exception {
        long id = TestResident.nextMsgId();
        String picture = "<PicUrl>p</PicUrl><MediaId>m</MediaId><MsgId>" + id + "</MsgId>";
        return resident.postsEncrypted(
                words.equals("PICTURE") ? resident.message("image", picture) : resident.text(words, id), KEY);
    }
}
