package org.bandeng.account.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;
import static org.awaitility.Awaitility.await;

import com.eatthepath.otp.TimeBasedOneTimePasswordGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.crypto.spec.SecretKeySpec;
import org.bandeng.account.FirstLogin;
import org.bandeng.account.LoginThrottle;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestTime;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.data.redis.core.ReactiveStringRedisTemplate;
import org.springframework.security.crypto.password.PasswordEncoder;

/** Login with a password and a second factor, and throttling of failed attempts. */
@Tag(Tags.SLOW)
class LoginIT {

    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private final TestProgram program = TestEnvironment.program();
    private final Clerk clerk = new Clerk(program);
    private final String username = "login" + System.nanoTime();
    private final StaffMember member = program.bean(StaffRepository.class)
            .add(
                    username,
                    "周明",
                    StaffMember.Role.HANDLER,
                    program.bean(PasswordEncoder.class).encode(Staff.PASSWORD))
            .block();

    private String logsIn(String password) throws Exception {
        return clerk.logIn(username, password).headers().firstValue("location").orElseThrow();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void aRealInstallationsFirstLoginOpensTheGuide() throws Exception {
        program.bean(StoredSettings.class)
                .save(Map.of(FirstLogin.SETTING, "first-login"))
                .block();

        assertThat(clerk.logIn("admin", Staff.PASSWORD).headers().firstValue("location"))
                .hasValue("/inbox/setup");
        assertThat(new Clerk(program).logIn("admin", Staff.PASSWORD).headers().firstValue("location"))
                .hasValue("/inbox");
    }

    @Test
    void passwordGuessingBlocksEvenTheRightPassword() throws Exception {
        for (int i = 0; i < 8; i++) {
            assertThat(logsIn("guess-" + i)).endsWith("/login?error");
        }

        assertThat(logsIn(Staff.PASSWORD)).endsWith("/login?wait");
        assertThat(clerk.get("/login?wait").body()).contains("过一刻钟再试");
        assertThat(program.value("select count(*) from audit_entry where action = 'login-failed' and subject = '%s'"
                        .formatted(username)))
                .isEqualTo(8L);
        aQuarterOfAnHourPasses();
        assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
    }

    @Test
    void failedLoginsElsewhereDoNotLockOutAKnownBrowser() throws Exception {
        assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
        for (int i = 0; i < 8; i++) {
            new Clerk(program).logIn(username, "guess-" + i);
        }
        assertThat(new Clerk(program).logIn(username, Staff.PASSWORD).headers().firstValue("location"))
                .hasValueSatisfying(location -> assertThat(location).endsWith("/login?wait"));

        assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
        aQuarterOfAnHourPasses();
    }

    @Test
    void aLoginAttemptDuringALockoutDoesNotExtendIt() throws Exception {
        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        for (int i = 0; i < 8; i++) {
            logsIn("guess-" + i);
        }
        String counter = "bandeng:{login}:account:" + username;
        redis.expire(counter, Duration.ofMinutes(1)).block();

        assertThat(logsIn(Staff.PASSWORD)).endsWith("/login?wait");

        assertThat(redis.opsForValue().get(counter).block()).isEqualTo("8");
        assertThat(redis.getExpire(counter).block()).isLessThanOrEqualTo(Duration.ofMinutes(1));
        aQuarterOfAnHourPasses();
    }

    @Test
    void attemptsFromManyNetworksAreThrottledWithoutLockingOutTheOwner() throws Exception {
        for (int i = 0; i < 30; i++) {
            mayTryFrom("203.0.113." + i);
        }

        assertThat(List.of(mayTryFrom("2001:db8::1"), mayTryFrom("2001:db8::2"), mayTryFrom("2001:db8::3")))
                .containsExactly(true, true, false);
        assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
        aQuarterOfAnHourPasses();
    }

    @Test
    void aResetVoidsOnlyTheEarlierAttempts() {
        program.bean(ReactiveStringRedisTemplate.class)
                .opsForValue()
                .set("bandeng:{login}:both:203.0.113.99 " + username, "8", Duration.ofMinutes(14))
                .block();

        program.bean(LoginThrottle.class).reset(username).block();

        assertThat(IntStream.range(0, 12).filter(attempt -> mayTryFrom("203.0.113.99")))
                .hasSize(8);
    }

    private boolean mayTryFrom(String address) {
        return program.bean(LoginThrottle.class)
                .tryAcquire(new LoginThrottle.Attempt(username, address, ""))
                .block();
    }

    private void aQuarterOfAnHourPasses() {
        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        redis.keys("bandeng:{login}:*").flatMap(redis::delete).blockLast();
    }

    @Test
    void aSuccessfulLoginResetsTheFailureCount() throws Exception {
        for (int i = 0; i < 5; i++) {
            logsIn("mistyped");
            logsIn("mistyped");
            assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
        }
        aQuarterOfAnHourPasses();
    }

    @Test
    void withASecondFactorThePasswordAloneIsNotEnough() throws Exception {
        assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
        Document page = Jsoup.parse(clerk.get("/inbox/account/second-factor").body());
        String key = page.selectFirst(".form-hint").text().replaceAll(".*?([A-Z2-7]{32}).*", "$1");
        assertThat(page.selectFirst(".factor-code path").attr("d")).isNotBlank();

        clerk.submit(page, "/inbox/account/second-factor", Map.of("code", "000000", "password", Staff.PASSWORD));
        assertThat(hasSecondFactor()).as("a wrong code begins nothing").isFalse();
        clerk.submit(page, "/inbox/account/second-factor", Map.of("code", code(key), "password", "somebody else's"));
        assertThat(hasSecondFactor()).as("nor does a stranger at an open page").isFalse();
        clerk.submit(page, "/inbox/account/second-factor", Map.of("code", code(key), "password", Staff.PASSWORD));
        assertThat(hasSecondFactor()).isTrue();

        Clerk another = new Clerk(program);
        assertThat(another.logIn(username, Staff.PASSWORD).headers().firstValue("location"))
                .hasValueSatisfying(location -> assertThat(location).endsWith("/login?error"));
        String now = code(key);
        assertThat(comesIn(another, now)).endsWith("/inbox");
        assertThat(comesIn(new Clerk(program), now)).as("a code is good once").endsWith("/login?error");

        String end = "/inbox/account/second-factor/end";
        Document begun = Jsoup.parse(another.get("/inbox/account/second-factor").body());
        another.submit(begun, end, Map.of("code", now, "password", Staff.PASSWORD));
        assertThat(hasSecondFactor()).as("the password alone does not end it").isTrue();
        String next = code(key, TestTime.now().plusSeconds(30));
        another.submit(begun, end, Map.of("code", next, "password", Staff.PASSWORD));
        assertThat(hasSecondFactor()).isFalse();
    }

    @Test
    void wrongPasswordsOnTheAccountPageCountAsWrongLogins() throws Exception {
        logsIn(Staff.PASSWORD);
        Document account = Jsoup.parse(clerk.get("/inbox/account").body());
        for (int i = 0; i < 8; i++) {
            assertThat(changesPassword(account, "guess-" + i)).endsWith("?said=wrong");
        }

        assertThat(changesPassword(account, Staff.PASSWORD)).endsWith("?said=too-many");
        assertThat(clerk.get("/inbox/account?said=too-many").body()).contains("过一刻钟再试");
        aQuarterOfAnHourPasses();
    }

    private String changesPassword(Document account, String current) throws Exception {
        return clerk.submit(
                        account,
                        "/inbox/account",
                        Map.of("current", current, "password", "quite-another", "repeated", "quite-another"))
                .headers()
                .firstValue("location")
                .orElseThrow();
    }

    private String comesIn(Clerk who, String code) throws Exception {
        return who.submit(
                        Jsoup.parse(who.get("/login").body()),
                        "/login",
                        Map.of("username", username, "password", Staff.PASSWORD, "code", code))
                .headers()
                .firstValue("location")
                .orElseThrow();
    }

    @Test
    void plainKeysOfAnEarlierReleaseAreEncryptedAtStart() {
        StaffRepository accounts = program.bean(StaffRepository.class);
        program.rows("update staff set totp_key = decode(repeat('2a', 20), 'hex') where id = "
                + member.id().value());

        accounts.initialize().block();

        assertThat(program.value("select octet_length(totp_key) > 40 from staff where id = "
                        + member.id().value()))
                .isEqualTo(true);
        assertThat(accounts.totpKey(member.id()).block()).hasSize(20).containsOnly(0x2a);
    }

    @Test
    void productionAdministratorsNeedASecondFactor() throws Exception {
        program.rows("update staff set role = 'admin' where id = " + member.id().value());
        Clerk admin = new Clerk(TestEnvironment.secondInstance());
        admin.logIn(username, Staff.PASSWORD);

        for (String path : List.of("/inbox", "/inbox/staff", "/inbox/account")) {
            assertThat(admin.get(path).headers().firstValue("location"))
                    .as(path)
                    .hasValue("/inbox/account/second-factor");
        }
        Document page = Jsoup.parse(admin.get("/inbox/account/second-factor").body());
        assertThat(page.text()).contains("管理员必须先开启两步验证");
        assertThat(page.select(".top-nav")).isEmpty();

        String key = page.selectFirst(".form-hint").text().replaceAll(".*?([A-Z2-7]{32}).*", "$1");
        String code = code(key);
        admin.submit(page, "/inbox/account/second-factor", Map.of("code", code, "password", Staff.PASSWORD));
        assertThat(comesIn(admin, code)).endsWith("/inbox");
        assertThat(admin.get("/inbox/staff").statusCode()).isEqualTo(200);
    }

    private boolean hasSecondFactor() {
        return program.value("select totp_key is not null from staff where id = "
                        + member.id().value())
                .equals(true);
    }

    private static String code(String base32) throws Exception {
        return code(base32, TestTime.now());
    }

    /** Returns the TOTP code for the given time (RFC 6238). */
    private static String code(String base32, Instant when) throws Exception {
        byte[] key = new byte[20];
        int buffer = 0;
        int bits = 0;
        int at = 0;
        for (char each : base32.toCharArray()) {
            buffer = buffer << 5 | BASE32.indexOf(each);
            bits += 5;
            if (bits >= 8) {
                bits -= 8;
                key[at++] = (byte) (buffer >> bits);
            }
        }
        TimeBasedOneTimePasswordGenerator generator = new TimeBasedOneTimePasswordGenerator();
        return generator.generateOneTimePasswordString(new SecretKeySpec(key, generator.getAlgorithm()), when);
    }

    @Test
    void theSessionKeepsNoHashOfThePassword() throws Exception {
        String session = clerk.logIn(username, Staff.PASSWORD).headers().allValues("set-cookie").stream()
                .filter(cookie -> cookie.startsWith("SESSION="))
                .map(cookie -> cookie.replaceFirst("SESSION=([^;]+).*", "$1"))
                .findFirst()
                .orElseThrow();

        ReactiveStringRedisTemplate redis = program.bean(ReactiveStringRedisTemplate.class);
        String kept = redis.keys("*:sessions:" + session)
                .flatMap(key -> redis.opsForHash().values(key))
                .map(String::valueOf)
                .collect(Collectors.joining())
                .block();

        assertThat(kept).contains(username).doesNotContain("{bcrypt}");
    }

    @Test
    void onlyAdministratorsSeeAuditedReads() throws Exception {
        assertThat(logsIn(Staff.PASSWORD)).endsWith("/inbox");
        assertThat(clerk.get("/inbox/audit").statusCode()).isEqualTo(403);
        clerk.get("/inbox/tickets.csv?text=1010");

        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        String log = admin.get("/inbox/audit?person=" + member.id().value()).body();
        assertThat(log).contains("登录", "导出", "tickets.csv", "text=1010");
    }

    @Test
    void aPasswordChangeEndsOtherSessions() throws Exception {
        Clerk stranger = new Clerk(program);
        stranger.logIn(username, Staff.PASSWORD);
        assertThat(stranger.get("/inbox").statusCode()).isEqualTo(200);
        logsIn(Staff.PASSWORD);

        assertThat(changesPassword(Jsoup.parse(clerk.get("/inbox/account").body()), Staff.PASSWORD))
                .endsWith("/login?changed");
        assertThat(clerk.get("/login?changed").body()).contains("请用新的重新登录");
        assertThat(logsIn("quite-another")).endsWith("/inbox");
        assertThat(clerk.get("/inbox").statusCode()).as("at once").isEqualTo(200);
        await("the stranger").until(() -> stranger.get("/inbox").statusCode() == 302);
    }

    @Test
    void anAdministratorResetsAForgottenPassword() throws Exception {
        for (int i = 0; i < 8; i++) {
            logsIn("guess-" + i);
        }
        assertThat(logsIn(Staff.PASSWORD)).endsWith("/login?wait");
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);

        String reset = "/inbox/staff/%d/password".formatted(member.id().value());
        Document staff = Jsoup.parse(admin.get("/inbox/staff").body());
        assertThat(admin.submit(staff, reset, Map.of("password", "short"))
                        .headers()
                        .firstValue("location"))
                .hasValue("/inbox/staff?said=weak");
        assertThat(admin.submit(staff, reset, Map.of("password", "from-the-admin"))
                        .headers()
                        .firstValue("location"))
                .hasValue("/inbox/staff?said=reset");

        assertThat(logsIn("from-the-admin")).endsWith("/inbox");
        assertThat(Jsoup.parse(clerk.get("/inbox").body())
                        .select(".banner [role=status]")
                        .eachText())
                .singleElement(STRING)
                .startsWith("您的密码改过了")
                .contains("，管理员。");
        assertThat(program.value(
                        "select detail from audit_entry where action = 'staff' and subject = '%d/password' order by id desc"
                                .formatted(member.id().value())))
                .isEqualTo(username);
    }

    @Test
    void deniedAccessIsAudited() throws Exception {
        logsIn(Staff.PASSWORD);

        assertThat(clerk.get("/inbox/staff").statusCode()).isEqualTo(403);
        assertThat(clerk.get("/inbox/tickets/999999999").statusCode()).isEqualTo(404);

        assertThat(program.rows("select subject from audit_entry where action = 'refused' and staff_id = %d order by id"
                        .formatted(member.id().value())))
                .extracting(row -> row.get("subject"))
                .containsExactly("/inbox/staff", "/inbox/tickets/999999999");
    }

    @Test
    void aChangeOfRoleAndScopeIsAudited() throws Exception {
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);
        String change = "/inbox/staff/" + member.id().value();

        admin.submit(
                Jsoup.parse(admin.get("/inbox/staff").body()), change, Map.of("role", "viewer", "scope", "幸福里3号楼"));

        assertThat(program.value(
                        "select detail from audit_entry where action = 'staff' and subject = '%d' order by id desc"
                                .formatted(member.id().value())))
                .isEqualTo(username + ": handler → viewer 幸福里3号楼");
    }

    @Test
    void aRejectedAccountFormKeepsItsValuesExceptThePassword() throws Exception {
        Clerk admin = new Clerk(program);
        admin.logIn("admin", Staff.PASSWORD);

        Document told = Jsoup.parse(admin.submit(
                        Jsoup.parse(admin.get("/inbox/staff").body()),
                        "/inbox/staff",
                        Map.of(
                                "username", username,
                                "name", "赵敏",
                                "password", Staff.PASSWORD,
                                "role", "dispatcher",
                                "scope", "幸福里3号楼"))
                .body());

        assertThat(told.text()).contains("这个用户名已经有了");
        assertThat(told.selectFirst("#new-name").val()).isEqualTo("赵敏");
        assertThat(told.select("#new-account .picker-chips").text()).isEqualTo("幸福里3号楼");
        assertThat(told.selectFirst("#new-role option[selected]").val()).isEqualTo("dispatcher");
        assertThat(told.selectFirst("#new-password").val()).isEmpty();
    }
}
