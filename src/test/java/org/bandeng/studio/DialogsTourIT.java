package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.bandeng.BandengCommand;
import org.bandeng.publishing.PublishedDialogs;
import org.bandeng.support.Browser;
import org.bandeng.support.PreparedData;
import org.bandeng.support.ShippedDialogs;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dialog author inspects a conversation in the simulator, publishes a new version and rolls it back. */
@Tag(Tags.BROWSER)
class DialogsTourIT {

    private static final Path FOLDER = Path.of(TestEnvironment.sandbox().property("bandeng.dialogs.path"));

    private static TestProgram program;

    @BeforeAll
    static void start() {
        program = TestEnvironment.sandbox();
    }

    @Test
    void theSimulatorShowsTheDialogStateAndExportsATestStory() throws IOException {
        try (Browser phone = Browser.open(Browser.DESKTOP)) {
            phone.go(program.address() + "/simulator");
            phone.awaitWords("#chat", "小板凳");
            assertThat(phone.text(".simulator-trace")).isEqualTo("机器人在想什么");
            phone.press("机器人在想什么");
            phone.awaitWords(".simulator-trace", "现在没有正在登记的事");
            phone.says("报修灯");
            phone.awaitWords("#chat", "几号楼几单元");
            phone.awaitWords(".simulator-trace", "正在：照明报修");
            phone.says("3号楼2单元");
            phone.awaitWords(".simulator-trace", "幸福里3号楼2单元");
            phone.awaitWords(".simulator-trace", "可能的意思");
            phone.photograph("simulator-trace-desktop");
            phone.awaitWords("#chat", "有进展我告诉您");
            phone.awaitWords(".simulator-trace", "现在没有正在登记的事");

            String story = (String)
                    phone.script(
                            "const r = new XMLHttpRequest(); r.open('GET', '/simulator/story', false); r.send(); return r.responseText");
            assertThat(story)
                    .startsWith("stories:")
                    .contains("resident: 报修灯", "resident: \"3号楼2单元\"", "category: lighting");
            Path elsewhere = copyOfTheShippedDialogs();
            Files.writeString(elsewhere.resolve("lighting.test.yaml"), story);
            assertThat(play(elsewhere)).contains("，0 处对不上");

            phone.says("不用来修了，撤了吧");
            phone.awaitWords(".simulator-trace", "要撤回、办结或者不报了，先问一句");
            assertThat(phone.text(".simulator-trace")).doesNotContain("幸福里3号楼2单元");
            assertThat(phone.complaints()).isEmpty();
        }
    }

    @Test
    void aDraftIsCheckedTriedOnRealConversationsPublishedAndTakenBack() throws IOException {
        String before = Files.readString(FOLDER.resolve("parking.yaml"));
        String asked = "具体是什么情况？";
        String willAsk = "停车的事我来记。您遇到了什么？";
        try (Browser desk = Browser.open(Browser.DESKTOP);
                Browser early = Browser.open(Browser.PHONE);
                Browser late = Browser.open(Browser.PHONE)) {
            early.go(program.address() + "/simulator");
            early.awaitWords("#chat", "小板凳");
            early.says("停车");
            early.awaitWords("#chat", asked);

            desk.go(program.address() + "/inbox/dialogs");
            desk.logIn("admin");
            desk.awaitWords("main", "停车问题");
            desk.photograph("dialogs-desktop");
            desk.go(program.address() + "/inbox/dialogs/parking.yaml");
            desk.click("#advanced > summary");
            desk.awaitWords(".picture", "问过 1");
            desk.awaitWords(".picture", "正在答 1");
            desk.photograph("dialog-desktop");

            writes(desk, before.replace("- ask: place", "- aks: place"));
            desk.press("发布");
            desk.awaitWords("#problems", "是想写“ask”吗？");
            desk.awaitWords(".CodeMirror .has-problem", "aks: place");
            desk.photograph("dialog-problems-desktop");
            desk.find("#publish:enabled");
            assertThat(Files.readString(FOLDER.resolve("parking.yaml"))).isEqualTo(before);

            writes(desk, before.replace(asked, willAsk));
            desk.press("拿真实对话试");
            desk.awaitWords("#replay", willAsk);
            desk.awaitWords("#replay", asked);
            desk.photograph("dialog-replay-desktop");
            desk.fill("#note", "说得更像人话");
            desk.press("发布");
            desk.awaitWords("main", "已发布");
            desk.click("#versions > summary");
            desk.awaitWords(".versions", "说得更像人话");
            assertThat(Files.readString(FOLDER.resolve("parking.yaml"))).contains(willAsk);

            late.go(program.address() + "/simulator");
            late.awaitWords("#chat", "小板凳");
            late.says("停车");
            late.awaitWords("#chat", willAsk);
            early.says("上一步");
            early.awaitWords("#chat", "这已经是第一个问题了");
            assertThat(early.text("#chat")).contains(asked).doesNotContain(willAsk);

            desk.click(".versions a");
            await().until(() -> desk.address().contains("version="));
            awaitSentence(desk, asked);
            desk.press("发布");
            desk.awaitWords("main", "已发布");
            assertThat(Files.readString(FOLDER.resolve("parking.yaml"))).isEqualTo(before);
            assertThat(desk.complaints()).isEmpty();

            late.go(program.address() + "/inbox/dialogs");
            late.logIn("admin");
            late.awaitWords("main", "停车问题");
            late.photograph("dialogs-phone");
            late.go(program.address() + "/inbox/dialogs/parking.yaml");
            late.awaitWords("main", "流程图");
            late.photograph("dialog-phone");
            assertThat((Long) late.script("return document.documentElement.scrollWidth"))
                    .isLessThanOrEqualTo(Browser.PHONE.width);
        }
    }

    @Test
    void aFileThatIsSavedInTheFolderIsPublishedOnlyIfNothingIsWrongWithIt() throws IOException {
        PublishedDialogs dialogs = program.bean(PublishedDialogs.class);
        Path file = FOLDER.resolve("pets.yaml");
        String before = Files.readString(file);
        Files.writeString(file, before + "  - end:\n  - say: 再见\n");
        await().until(() -> dialogs.refused() != null);
        assertThat(dialogs.refused().problems())
                .singleElement()
                .satisfies(problem -> assertThat(problem.message()).contains("never reached"));
        assertThat(dialogs.release().texts()).containsEntry("pets.yaml", before);

        Files.writeString(file, before.replace("title: ", "title: 家养"));
        await().until(() -> dialogs.refused() == null);
        assertThat(dialogs.scripts().named("pets").orElseThrow().title()).startsWith("家养");

        Files.writeString(file, before);
        await().until(() ->
                !dialogs.scripts().named("pets").orElseThrow().title().startsWith("家养"));
    }

    @Test
    void aFolderThatBrokeWhileTheProgramRanDoesNotKeepItFromStartingAgain() throws IOException {
        Path data = PreparedData.directory();
        Path folder = copyOfTheShippedDialogs();
        String place = "--bandeng.dialogs.path=" + folder;
        try (TestProgram first = TestProgram.start(data, place)) {
            PublishedDialogs dialogs = first.bean(PublishedDialogs.class);
            Files.writeString(folder.resolve("pets.yaml"), "dialog: pets\n");
            await().until(() -> dialogs.refused() != null);
        }

        // The first release ignored a store's password without its address, so existing data must open with one too.
        try (TestProgram again =
                TestProgram.start(data, place, "--spring.r2dbc.password=x", "--spring.data.redis.password=x")) {
            PublishedDialogs dialogs = again.bean(PublishedDialogs.class);
            assertThat(dialogs.scripts().named("pets")).isPresent();
            assertThat(dialogs.refused()).isNotNull();
        }
    }

    @Test
    void aSecretaryWritesTriesAndPublishesANewScript() throws IOException {
        try (Browser desk = Browser.open(Browser.DESKTOP);
                Browser phone = Browser.open(Browser.PHONE)) {
            desk.go(program.address() + "/inbox/dialogs").logIn("admin");
            desk.click("#new summary");
            desk.type("[name=subject]", "快递柜");
            desk.press("开始写");
            desk.awaitWords("#report", "这些话归这份脚本");

            desk.type("#said", "东门的快递柜有点毛病\n");
            await("the draft is learned").until(() -> desk.text("#turns").contains("是什么情况"));
            assertThat(desk.text("#turns")).doesNotContain("不是这份脚本");
            desk.type("#said", "裂了\n");
            assertThat(desk.awaitWords("#turns", "登记好了")).contains("有破损").doesNotContain("哪几步");
            desk.photograph("editor-desktop");
            desk.click("#advanced > summary");
            desk.click("#turns .trace:last-child > summary");
            desk.awaitWords("#turns", "ticket: open");
            desk.press("存成用例");
            desk.awaitWords("#status", "存好了");
            assertThat(Files.readString(FOLDER.resolve("kuaidigui.test.yaml"))).contains("category: kuaidigui");
            assertThat(program.rows("select 1 from ticket where category = 'kuaidigui'"))
                    .isEmpty();
            desk.press("从头再来");
            desk.type("#said", "3号楼2单元的快递柜有点毛病\n");
            desk.type("#said", "不是3号楼，是5号楼\n");
            desk.type("#said", "1单元\n");
            desk.type("#said", "裂了\n");
            desk.awaitWords("#turns .opened", "5号楼1单元");
            desk.press("从头再来");
            desk.type("#said", "楼道灯坏了\n");
            desk.awaitWords("#turns", "不是这份脚本");
            desk.press("发布");
            desk.awaitWords("main", "已发布");

            phone.go(program.address() + "/simulator");
            phone.says("西门的快递柜有点毛病");
            phone.awaitWords("#chat", "有破损");
            phone.says("瘪了");
            phone.says("2");
            phone.awaitWords("#chat", "登记好了");
            desk.go(program.address() + "/inbox/dialogs/kuaidigui.yaml");
            desk.click("#advanced > summary");
            desk.awaitWords("#questions", "fault 1 1 0 0 0 0");
            desk.fill("#misses select", "kuaidigui fault damaged");
            desk.press("教给机器人");
            desk.awaitWords("main", "学会了");
            assertThat(Files.readString(FOLDER.resolve("kuaidigui.yaml"))).contains("[瘪了, 破了");

            desk.press("下线");
            desk.press("确定");
            desk.awaitWords("main", "已下线");
            assertThat(FOLDER.resolve("kuaidigui.yaml")).doesNotExist();
            assertThat(desk.complaints()).isEmpty();
        }
    }

    @Test
    void aSecretaryChangesAScriptWithTheForms() throws IOException {
        try (Browser desk = Browser.open(Browser.DESKTOP)) {
            desk.go(program.address() + "/inbox/dialogs").logIn("admin");
            desk.awaitWords("main", "居民反映的事");
            photographBothWidths(desk, "script-groups");
            desk.type("[name=search]", "绿化工 最近的楼号\n");
            await().until(() -> desk.text(".script-group a").equals("绿化"));
            desk.click(".script-group a");
            desk.find("#lines textarea");
            assertThat(desk.text("main")).doesNotContain("steps:", "yaml");

            desk.press("＋ 加一个问题");
            desk.fill("#add-question [name=wording]", "有多久了？");
            desk.fill("#add-question [name=label]", "多久");
            desk.fill("#add-question [name=kind]", "choice");
            desk.press("加上");
            desk.awaitWords("#add-question", "2 到 9 个");
            desk.fill("#add-question [name=options]", "刚发现\n好几天");
            photographBothWidths(desk, "script-question");
            desk.press("加上");
            desk.awaitWords("#lines", "问 · 多久");
            desk.press("＋ 加一个问题");
            desk.fill("#add-question [name=wording]", "加错的一句？");
            desk.fill("#add-question [name=label]", "加错");
            desk.press("加上");
            desk.awaitWords("#lines", "问 · 加错");
            desk.click("#lines form:has([value='加错的一句？']) [data-remove]");
            await().until(() -> !desk.text("#lines").contains("加错"));

            desk.fill("#lines textarea", "");
            desk.type("#lines textarea", "花草树木怎么了？");
            desk.type("#said", "绿化\n");
            desk.awaitWords("#turns", "花草树木怎么了？");
            photographBothWidths(desk, "script-sentence");
            desk.press("发布");
            desk.awaitWords("main", "已发布");
            assertThat(Files.readString(FOLDER.resolve("greening.test.yaml"))).contains("多久：刚发现", "花草树木怎么了？");

            writes(desk, Files.readString(FOLDER.resolve("greening.yaml")).replace("{extra1}", ""));
            desk.press("发布");
            desk.awaitWords("#status #problems", "谁也看不到答案");

            desk.go(program.address() + "/simulator").says("东门的草坪没人修剪");
            desk.awaitWords("#chat", "有多久了？");
            desk.says("好几天");
            desk.awaitWords("#chat", "登记好了");
            assertThat(program.rows("select 1 from ticket where summary like '%多久：好几天'"))
                    .hasSize(1);
            desk.go(program.address() + "/inbox?text=草坪没人修剪");
            assertThat(desk.text(".entry-title")).contains("草坪没人修剪").doesNotContain("多久", "｜");
            assertThat(desk.complaints()).isEmpty();
        }
    }

    @Test
    void publishingTakesTheEditOfAFormAlong() throws IOException {
        try (Browser desk = Browser.open(Browser.DESKTOP)) {
            desk.go(program.address() + "/inbox/dialogs/praise.yaml").logIn("admin");
            desk.fill("#lines textarea", "{没有这一项}");
            // The change and the click both come before the server can answer the first.
            String both =
                    "document.querySelector('#lines textarea').dispatchEvent(new Event('change', { bubbles: true })); publish.click()";
            desk.script(both);
            desk.awaitWords("#lines .dialog-refusal", "没有这一项");
            desk.find("#publish:enabled");
            assertThat(desk.text("main")).doesNotContain("已发布");

            desk.fill("#lines textarea", "想夸夸哪一位？");
            desk.script(both);
            desk.awaitWords("main", "已发布");
            assertThat(Files.readString(FOLDER.resolve("praise.yaml"))).contains("想夸夸哪一位？");

            desk.go(program.address() + "/inbox/dialogs/praise.yaml").type("#lines textarea", "请说。");
            desk.press("发布");
            desk.awaitWords("main", "已发布");
            assertThat(Files.readString(FOLDER.resolve("praise.yaml"))).contains("请说。");
        }
    }

    private static void photographBothWidths(Browser desk, String name) {
        desk.photograph(name + "-desktop");
        assertThat(desk.resize(Browser.PHONE).overflow()).isZero();
        desk.photograph(name + "-phone");
        desk.resize(Browser.DESKTOP);
    }

    private static void awaitSentence(Browser desk, String sentence) {
        await().until(() -> sentence.equals(desk.find("#lines textarea").getDomProperty("value")));
    }

    private static void writes(Browser desk, String text) {
        desk.script("advanced.open = true");
        desk.find(".CodeMirror");
        desk.script("document.querySelector('.CodeMirror').CodeMirror.setValue(arguments[0])", text);
    }

    private static String play(Path folder) {
        ByteArrayOutputStream console = new ByteArrayOutputStream();
        BandengCommand.run(
                new PrintStream(console, true, StandardCharsets.UTF_8), "dialogs", "test", folder.toString());
        return console.toString(StandardCharsets.UTF_8);
    }

    private static Path copyOfTheShippedDialogs() {
        return ShippedDialogs.copyInto(TestEnvironment.temporary());
    }
}
