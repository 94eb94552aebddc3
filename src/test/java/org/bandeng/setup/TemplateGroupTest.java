package org.bandeng.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.bandeng.data.ValidationException;
import org.bandeng.notification.Channel;
import org.bandeng.notification.DeliveryRoute;
import org.bandeng.notification.NoticeTemplates;
import org.bandeng.publishing.ShippedDialogs;
import org.bandeng.setup.TemplateGroup.Filling;
import org.bandeng.wechat.TemplateField.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateGroupTest {

    private static final String SHIPPED = ShippedDialogs.text("templates.yaml");

    @Test
    void fieldsAreFilledByTypeAndOrder() {
        assertThat(group("work")
                        .suggest(
                                fields("thing5", "time2", "character_string9", "thing1", "phrase3"),
                                Map.of("thing1", "报修地点")))
                .extracting(Filling::source)
                .containsExactly("thing2", "time4", "character_string1", "thing3", "fixed");
    }

    @Test
    void noticesWithoutATimeGetThatOfSending() {
        assertThat(group("visit").suggest(fields("thing1", "date2"), Map.of()))
                .extracting(Filling::source)
                .containsExactly("thing2", "now");
    }

    @ParameterizedTest
    @CsvSource({
        "progress, character_string1 thing3 thing2 time4",
        "work, character_string1 fixed thing2 time4",
        "urgent, fixed thing2 thing1 time3"
    })
    void theProposalFollowsTheCaptionsAndCanBeSaved(String name, String sources) {
        List<Filling> proposed = group(name)
                .suggest(
                        fields("character_string1", "thing2", "thing3", "time4"),
                        Map.of("thing2", "处理状态", "thing3", "工单内容"));

        assertThat(proposed).extracting(Filling::source).containsExactly(sources.split(" ", -1));
        assertThat(group(name).writeInto(SHIPPED, "OURS", proposed)).contains("template: OURS");
    }

    @Test
    void eachEntryKeepsItsOwnWords() {
        String file = group("urgent")
                .writeInto(
                        SHIPPED,
                        "OURS",
                        List.of(new Filling("thing7", "thing1", ""), new Filling("const2", "fixed", "待\"办")));

        assertThat(file)
                .contains("# 居民发来语音", "template: sandbox-progress")
                .doesNotContain("sandbox-urgent")
                .contains("""
                        voice:
                          template: OURS
                          channel: template
                          for: [work-voice]
                          fields:
                            thing7: "有居民发来语音，可能有急事"
                            const2: { value: "待\\"办", one of: ["待\\"办"] }
                        """);
    }

    @Test
    void theOfficesListOfNoticesStays() {
        String own =
                "work:\n  template: OLD\n  channel: template\n  for:\n    - work-offered\n\n  fields: { thing1: 有单 }";

        assertThat(group("work").writeInto(own, "OURS", List.of(new Filling("thing7", "thing2", ""))))
                .isEqualTo(
                        "work:\n  template: OURS\n  channel: template\n  for:\n    - work-offered\n  fields:\n    thing7: \"{ticket.title}\"\n");
    }

    @ParameterizedTest
    @CsvSource({
        "phrase1, fixed, 超过五个汉字了, template-text",
        "thing1, fixed, {phone}, template-text",
        "thing1, fixed, '', template-text",
        "time1, thing2, '', invalid",
        "keyword1, thing2, '', template-field",
        "time1, time4, '', template-mute"
    })
    void whatWeChatWouldRefuseIsNotSaved(String key, String source, String text, String code) {
        assertThatThrownBy(() -> group("work").writeInto(SHIPPED, "OURS", List.of(new Filling(key, source, text))))
                .isInstanceOfSatisfying(
                        ValidationException.class,
                        refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void theUrgentTemplateNeedsNoneForCars() {
        NoticeTemplates beforeTheUpdate =
                notice -> notice.equals("move-car") ? List.of() : List.of(new DeliveryRoute(Channel.TEMPLATE, "OURS"));

        assertThat(TemplateGroup.shipped())
                .filteredOn(group -> group.lacksRouteIn(beforeTheUpdate))
                .extracting(TemplateGroup::name)
                .containsExactly("move-car");
    }

    @Test
    void everyGroupCanGoBackToNoTemplate() {
        assertThat(TemplateGroup.shipped())
                .allSatisfy(group -> assertThat(group.resetIn("")).contains("template: sandbox-" + group.name()));
    }

    private static TemplateGroup group(String name) {
        return TemplateGroup.shipped().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, Kind> fields(String... keys) {
        Map<String, Kind> fields = new LinkedHashMap<>();
        Stream.of(keys).forEach(key -> fields.put(key, Kind.ofKey(key).orElseThrow()));
        return fields;
    }
}
