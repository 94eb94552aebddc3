package org.bandeng.inbox.ticket.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.support.Clerk;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.support.TestTime;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.staff.ManualActions;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.web.bind.annotation.RequestMethod;
import org.springframework.web.reactive.result.method.annotation.RequestMappingHandlerMapping;
import org.springframework.web.util.pattern.PathPattern;

/**
 * No form sends text that mentions a colleague to a resident. The forms are read from the request mappings, so new
 * forms are tested automatically.
 */
@Tag(Tags.SLOW)
class MentionsIT {

    private final TestProgram program = TestEnvironment.program();
    private final Staff wangFang = Staff.wangFang(program);
    private final Clerk clerk = new Clerk(program);

    @BeforeEach
    void aClerkIsAtWork() throws Exception {
        TestEnvironment.weChat().works();
        clerk.logIn("admin", Staff.PASSWORD);
    }

    /** One of the forms corrects a category, and the bot learns from it. */
    @AfterEach
    void whatWasLearnedIsForgotten() throws Exception {
        clerk.withdrawsCorrections();
    }

    private Document page(String address) throws Exception {
        return Jsoup.parse(clerk.get(address).body());
    }

    /** The addresses of all forms about a ticket, a resident or several tickets. */
    private List<String> forms() {
        return program
                .bean("requestMappingHandlerMapping", RequestMappingHandlerMapping.class)
                .getHandlerMethods()
                .keySet()
                .stream()
                .filter(mapping -> mapping.getMethodsCondition().getMethods().contains(RequestMethod.POST))
                .flatMap(mapping -> mapping.getPatternsCondition().getPatterns().stream())
                .map(PathPattern::getPatternString)
                .filter(pattern -> pattern.matches("/inbox/(tickets|residents|bulk).*"))
                .flatMap(pattern -> pattern.contains("{action}")
                        ? ManualActions.ALL.stream().map(action -> pattern.replace("{action}", action.code()))
                        : Stream.of(pattern))
                .sorted()
                .toList();
    }

    /** Types the words into all fields of a form about a new ticket; returns whether its resident is sent them. */
    private boolean sends(String form, String words) throws Exception {
        TestResident auntLi = TestResident.of(program);
        auntLi.says("你好");
        TicketNumber number = wangFang.registersFor(auntLi.openId(), "lighting", "12号楼1单元", "楼道灯坏了");
        wangFang.does(TicketAction.ACCEPT, number, "");
        Map<String, Object> ticket = program.rows("select resident_id, version from ticket where number = " + number)
                .get(0);
        Map<String, String> fields = new HashMap<>(Map.of(
                "version", ticket.get("version").toString(),
                "outcome", "fixed",
                "waiting", "parts",
                "until", LocalDate.now(TestTime.CLOCK).plusDays(2).toString(),
                "category", "sanitation",
                "command", "note",
                "shown", number + ":" + ticket.get("version"),
                "visibleToResidents", "true"));
        for (String field : List.of("text", "note", "words", "reason", "name", "office", "tags", "place")) {
            fields.put(field, words);
        }
        fields.put(
                "_csrf", page("/inbox/account").selectFirst("input[name=_csrf]").val());

        clerk.post(
                form.replace("{number}", number.toString())
                        .replace("{id}", ticket.get("resident_id").toString())
                        .replaceAll("\\{[a-z]+:([a-z]+)\\|[^}]*}", "$1")
                        .replaceAll("\\{[a-z]+}", "1"),
                fields);

        return !program.rows(
                        "select id from message where direction = 'out' and resident_id = %1$s and content like '%%%2$s%%' union all select id from ticket where resident_id = %1$s and summary || place_text like '%%%2$s%%'"
                                .formatted(ticket.get("resident_id"), words))
                .isEmpty();
    }

    @Test
    void noFormSendsAMentionToAResident() throws Exception {
        List<String> forms = forms();
        for (String form : forms) {
            assertThat(sends(form, "@王芳 这家有台阶")).as(form).isFalse();
        }
        for (String form : List.of(
                "/inbox/residents/{id}/messages",
                "/inbox/tickets/{number}/progress",
                "/inbox/tickets/{number}/resolve",
                "/inbox/tickets/{number}/wait",
                "/inbox/tickets/{number}/withdraw",
                "/inbox/bulk")) {
            assertThat(forms).contains(form);
            assertThat(sends(form, "师傅下午到")).as(form + " sends other words").isTrue();
        }
    }

    @Test
    void noFieldMakesANotePublic() throws Exception {
        assertThat(sends("/inbox/tickets/{number}/note", "这家不好说话")).isFalse();
        assertThat(sends("/inbox/residents/{id}/notes", "这家不好说话")).isFalse();
    }

    @Test
    void aReplyWithAMentionIsRefusedAndKeepsItsText() throws Exception {
        TestResident auntLi = TestResident.of(program);
        String address = "/inbox/tickets/" + auntLi.reports("12号楼2单元楼道灯坏了");
        Document ticket = page(address);
        // Quick answers post to the same URL.
        ticket.select("#quick").remove();

        HttpResponse<String> refused =
                clerk.submit(ticket, ticket.selectFirst("form.reply").attr("action"), Map.of("text", "@王芳 你去看看"));

        Document told = page(refused.headers().firstValue("location").orElseThrow());
        assertThat(told.select("[role=alert]").text()).contains("@ 是叫同事的");
        assertThat(told.selectFirst("#reply").text()).isEqualTo("@王芳 你去看看");
    }
}
