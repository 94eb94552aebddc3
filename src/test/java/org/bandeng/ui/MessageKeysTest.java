package org.bandeng.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every message key has one text in each language. {@code Clerk} and {@code Browser} also check the pages that tests open. */
class MessageKeysTest {

    private static List<String> chinese;
    private static List<String> english;

    @BeforeAll
    static void readKeys() throws IOException {
        chinese = definedIn("messages.properties");
        english = definedIn("messages_en.properties");
    }

    @Test
    void noKeyIsDefinedTwice() {
        assertThat(repeated(chinese)).as("defined twice in Chinese").isEmpty();
        assertThat(repeated(english)).as("defined twice in English").isEmpty();
    }

    /** A resident's page shows a ticket's history in Chinese only. */
    @Test
    void everyChineseKeyHasEnglish() {
        assertThat(missing(chinese, english))
                .filteredOn(key -> !key.matches("portal\\.(event|neighbour)\\..*"))
                .as("keys without an English text")
                .isEmpty();
    }

    /** Four groups translate Chinese words that come from the scripts, the database or the code. */
    @Test
    void everyEnglishKeyHasChinese() {
        assertThat(missing(english, chinese))
                .filteredOn(key -> !key.matches("(category|canned|simulator\\.word|understood\\.verb)\\..*"))
                .as("keys without a Chinese text")
                .isEmpty();
    }

    /** Only a text with arguments goes through {@link java.text.MessageFormat}, which needs its apostrophes doubled. */
    @Test
    void apostrophesAreDoubledOnlyBesideArguments() throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/resources/messages_en.properties")))
                .filteredOn(MessageKeysTest::hasWrongApostrophe)
                .isEmpty();
    }

    private static boolean hasWrongApostrophe(String line) {
        return line.matches(".*\\{\\d.*") ? line.replace("''", "").contains("'") : line.contains("''");
    }

    @Test
    void everyKeyOfATemplateIsDefined() throws IOException {
        assertDefined(foundIn("resources/templates", "#\\{\\s*([\\w.-]+)\\s*[(}]"));
        assertDefined(foundIn("resources/templates", "#messages\\.msg\\('([\\w.-]+)'[,)]"));
    }

    @Test
    void everyKeyOfTheCodeIsDefined() throws IOException {
        assertDefined(foundIn("java", "\\b(?:getMessage|shared)\\(\\s*\"([\\w.-]+)\"[,)]"));
        assertDefined(foundIn("java", "\\bmessage\\(\\s*\"([\\w.-]+)\",\\s*locale\\)"));
        assertDefined(foundIn("java/org/bandeng/reporting", "\\bown\\(\\s*\"([\\w.-]+)\"[,)]").stream()
                .map(key -> "work-report." + key)
                .toList());
    }

    /** A page shows nothing for a refusal that has no text. */
    @Test
    void everyRefusalHasAText() throws IOException {
        List<String> codes = foundIn("java", "ValidationException(?:\\.error)?\\(\\s*\"([a-z-]+)\"[,)]");
        codes.addAll(foundIn("java", "\\brequire\\([^;]*?,\\s*\"([a-z-]+)\",\\s*[\\w\"]+\\)+(?=;|\\n\\s*\\.)"));

        assertDefined(codes.stream().map(MessageKeysTest::keyOfRefusal).toList());
    }

    /** A few pages have their own group of texts for refusals. */
    private static String keyOfRefusal(String code) {
        return Stream.of("problem.", "job.problem.", "people.contact.problem.", "bulk.")
                .map(group -> group + code)
                .filter(chinese::contains)
                .findFirst()
                .orElse("rejected." + code);
    }

    /** These pages ignore a result that has no text, because it comes from their address. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            account, inbox/account/web/AccountController.java
            factor,  inbox/account/web/SecondFactorController.java
            qr,      wechat/web/QrCodeController.java
            staff,   directory/web/StaffAccountController.java
            wechat,  wechat/web/OfficialAccountController.java
            """)
    void everyResultOfAFormHasAText(String group, String controller) throws IOException {
        assertDefined(
                foundIn("java/org/bandeng/" + controller, "(?:said=|\\b(?:refuse|redirect\\w*)\\(\")([a-z-]+)\"")
                        .stream()
                        .map(result -> group + "." + result)
                        .toList());
    }

    /** The name {@code IN_PROGRESS} has the code {@code in-progress}, and is stored as {@code in_progress}. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            activity.description.{name},    activity.Activity$Kind
            activity.new.{name},            activity.Activity$Kind
            activity.status.{name},         activity.Activity$Status
            actor.{stored},                 ticket.Actor$Kind
            api.status.{code},              api.webhook.WebhookDelivery$Status
            appointment.proposal.{code},    ticket.appointment.Proposal$Side
            audit.{code},                   account.AuditLog$Action
            author.{code},                  notification.OutgoingMessage$Author
            car.state.{code},               ticket.parking.MoveRequest$State
            cause.{code},                   ticket.ChangeReason
            channel.{code},                 notification.Channel
            delivery.{code},                notification.SendResult$Status
            dialogs.group.{name},           studio.web.ScriptGroup
            event.{stored},                 ticket.TicketAction
            fact.{code},                    community.settings.Fact
            fault.{code},                   sandbox.Fault
            household.evidence.{name},      community.household.Household$Evidence
            inbox.view.{code},              ticket.search.TicketFilter$View
            inbox.view.{code},              inbox.QueueRepository$View
            job.status.{stored},            ticket.TicketStatus
            job.wait.{code},                ticket.OnHold$Reason
            kind.{code},                    wechat.rights.AccountKind
            kind.{code}.means,              wechat.rights.AccountKind
            level.{code},                   ticket.Level
            outage.stage.{name},            outage.Outage$Stage
            outage.utility.{code},          community.Utility
            outcome.{code},                 ticket.Resolution
            poll.audience.{name},           poll.Poll$Audience
            priority.{code},                ticket.Labels$Priority
            register.finding.{code},        directory.register.Findings$Kind
            right.{code},                   wechat.rights.AccountRight
            right.{code}.instead,           wechat.rights.AccountRight
            services.provider.{name},       media.speech.SpeechProvider
            services.provider.{name},       interpreter.llm.Provider
            spreadsheet.{code},             spreadsheet.UnreadableSpreadsheetException$Reason
            status.{code},                  ticket.TicketStatus
            task.{code},                    ticket.TicketTask$Kind
            organisations.kind.{code},      community.Organisation$Kind
            task.{code}.result,             ticket.TicketTask$Kind
            topic.stage.{code},             topic.web.Stage
            topic.status.{name},            topic.Topic$Status
            visit.status.{name},            visit.Visit$Status
            visit.status.{name},            visit.Visit$Finding
            volunteer.status.{name},        ticket.volunteer.VolunteerAssignment$Status
            waiting.{code},                 ticket.OnHold$Reason
            wecom.refused.{code},           wechat.wecom.WeComException$Reason
            work-report.kind.{code},        reporting.ReportPeriod$Unit
            """)
    void everyShownConstantHasAText(String key, String type) throws ClassNotFoundException {
        assertDefined(Stream.of(Class.forName("org.bandeng." + type).getEnumConstants())
                .map(constant -> keyOf(key, ((Enum<?>) constant).name()))
                .toList());
    }

    private static String keyOf(String key, String name) {
        String stored = name.toLowerCase(Locale.ROOT);
        return key.replace("{name}", name).replace("{stored}", stored).replace("{code}", stored.replace('_', '-'));
    }

    private static void assertDefined(List<String> keys) {
        assertThat(keys).isNotEmpty();
        assertThat(missing(keys, chinese)).as("keys without a text").isEmpty();
    }

    private static Set<String> missing(List<String> wanted, List<String> defined) {
        Set<String> missing = new TreeSet<>(wanted);
        defined.forEach(missing::remove);
        return missing;
    }

    private static List<String> repeated(List<String> keys) {
        Set<String> seen = new TreeSet<>();
        return keys.stream().filter(key -> !seen.add(key)).toList();
    }

    /** Lists a key once for each definition. {@link Properties} itself would silently keep the last. */
    private static List<String> definedIn(String file) throws IOException {
        List<String> keys = new ArrayList<>();
        try (Reader reader = Files.newBufferedReader(Path.of("src/main/resources", file))) {
            new Properties() {
                @Override
                public synchronized Object put(Object key, Object text) {
                    keys.add((String) key);
                    return null;
                }
            }.load(reader);
        }
        return keys;
    }

    private static List<String> foundIn(String folder, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main", folder))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                pattern.matcher(Files.readString(file)).results().forEach(match -> found.add(match.group(1)));
            }
        }
        return found;
    }
}
