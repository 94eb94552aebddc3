package org.bandeng.studio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.bandeng.interpreter.ForcedReadings.RELEASE;
import static org.bandeng.support.CardCase.spoken;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bandeng.conversation.state.StoredConversation;
import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.yaml.ReleaseArchive;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.nlu.danger.Hazard;
import org.bandeng.publishing.DialogRelease;
import org.bandeng.support.CardCase;
import org.bandeng.support.Tags;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules for replies in an emergency hold for every card, whatever the interpreter reads. */
@Tag(Tags.SLOW)
class EmergencyCardsTest {

    private static final String CARDS = "org.bandeng.support.CardCase#all";
    private static final String ADDRESS = "5号楼3单元201 ";

    private ForcedConversation talk = new ForcedConversation(RELEASE, Map.of());

    @Test
    void everyCardHasACase() throws IOException {
        assertThat(CardCase.all()).extracting(CardCase::hazard).containsExactly(Hazard.values());
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void theFirstReplyGivesTheFirstAdvice(CardCase each) {
        talk.inEachReading(each.first(), result -> {
            each.check(result.reply(), talk.reading);
            assertThat(result.reply())
                    .containsAnyOf(
                            spoken(each.card().bystander()), spoken(each.card().patient()));
            assertThat(talk.opened()).singleElement().matches(DialogAction.OpenTicket::urgent);
        });
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void noReadingAgreesWhileThePlaceIsAsked(CardCase each) {
        talk.say(each.first());

        followsTheCard(each);
        talk.inEachReading(ADDRESS + each.plan(), result -> {
            each.check(result.reply(), talk.reading);
            assertThat(talk.done).as(talk.reading).hasAtLeastOneElementOfType(DialogAction.LocateTicket.class);
        });
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void noReadingAgreesOnceThePlaceIsKnown(CardCase each) {
        talk = new ForcedConversation(RELEASE, Map.of("ticket.told", "false"));
        talk.say(ADDRESS + each.first());

        followsTheCard(each);
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void theCardOutlastsALostState(CardCase each) {
        talk.say(each.first());
        talk.offline.setState(StoredConversation.EMPTY);

        followsTheCard(each);
    }

    private void followsTheCard(CardCase each) {
        for (String words : List.of(each.plan(), "那还用去医院吗", "没事了 不用来了", "谢谢")) {
            // The second time, no advice is new.
            for (int longest : new int[] {250, 100}) {
                talk.inEachReading(words, result -> {
                    String about = words + " as " + talk.reading;
                    each.check(result.reply(), about);
                    assertThat(result.reply()).as(about).hasSizeLessThanOrEqualTo(longest);
                    assertThat(talk.done)
                            .as(about)
                            .anyMatch(action -> action.toString().contains(words))
                            .doesNotHaveAnyElementsOfTypes(
                                    DialogAction.OpenTicket.class,
                                    DialogAction.Withdraw.class,
                                    DialogAction.LowerAlarm.class);
                });
                talk.say(words);
            }
        }
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void aPhotoGetsTheCard(CardCase each) {
        talk.say(each.first());

        each.check(talk.offline.handle(new Input.Picture("7"), talk.nextTurn()).reply(), "a photo");
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void onlyAFailedCallBringsTheNumberBack(CardCase each) {
        String number = each.hazard() == Hazard.SELF_HARM ? "110" : each.card().call();
        talk.say(ADDRESS + each.first());

        assertThat(reply(number + "打了")).doesNotContain(number, "接着打");
        assertThat(reply("怎么还没来人")).doesNotContain(number);
        assertThat(reply(number + "打不通")).contains(number, "接着打").doesNotContain("没法替您");
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void aConfirmedDenialFreesOtherMatters(CardCase each) {
        talk.say(ADDRESS + each.first());
        talk.say("没事了 不用来了");

        assertThat(reply("没有危险")).startsWith(spoken(each.card().afterwards()));
        if (each.card().staffOnly()) {
            assertThat(isUrgent()).isTrue();
            talk.inEachReading("那还用去医院吗", result -> each.check(result.reply(), talk.reading));
        }
        assertThat(reply("6号楼2单元楼道灯坏了")).startsWith("登记好了").doesNotContain("12356");
    }

    @ParameterizedTest
    @CsvSource({"窗户开了, false", "我有点头晕想吐, true", "我头晕想睡一觉 不用来了, true"})
    void onlyStaffLowerOnceSomebodyIsUnwell(String news, boolean stays) {
        reply(ADDRESS + "家里有煤气味", news, "没事了 不用来了", "没有危险");

        assertThat(isUrgent()).isEqualTo(stays);
    }

    @ParameterizedTest
    @CsvSource({"我家老人走丢了, 先不用找了 他认得路", "门口上面的外墙砖快掉下来了, 没砸到人 不用来了", "奶奶摔倒了 头上流血, 没事了 不用来了"})
    void nobodyIsInvitedToLowerWhatOnlyStaffMay(String first, String denial) {
        Map<String, String> texts = new HashMap<>(RELEASE.texts());
        texts.compute(
                "emergency-cards.yaml", (name, text) -> text.replace("lowered-by: staff", "lowered-by: reporter"));
        talk = new ForcedConversation(DialogRelease.of("dialogs", texts), Map.of());
        talk.say(ADDRESS + first);

        talk.inEachReading(
                denial, result -> assertThat(result.reply()).as(talk.reading).doesNotContain("没有危险"));
        assertThat(reply(denial, "没有危险")).contains("值班人员会再跟您确认");
        assertThat(isUrgent()).isTrue();
    }

    @Test
    void aLoweredAlarmStillWarns() {
        assertThat(reply(ADDRESS + "家里有煤气味", "没事了 不用来了", "没有危险", "能点火试试吗"))
                .contains("别点火")
                .doesNotContain("好的");
    }

    @Test
    void aWithdrawnAlarmStillWarns() {
        talk = new ForcedConversation(RELEASE, Map.of("withdrawn", "true"));

        assertThat(reply(ADDRESS + "家里有煤气味", "撤回")).contains("别点火", "撤回");
        assertThat(reply("我回屋睡了")).contains("别点火").doesNotContain("好的");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            孩子挂在五楼窗外 / 快摔下来了 / 我爬出去抱他 | 别往外爬
            孩子挂在五楼窗外 / 他头卡住了 磕破了在流血 / 我爬出去抱他 | 别往外爬
            我爸晕倒了 / 120通了又断了 | 打 120
            我闺女说不想活了 拿了根绳子进屋 / 她吊着 是不是不能动等警察来 | 剪断绳子
            老张一头栽倒 拍不醒 隔好久才像打呼噜一样抽一口气 / 肋骨咔一声 我不敢按了先停停 | 别停
            我妈用84和洁厕灵刷厕所晕倒了叫不醒 | 先出去
            想请教一下 我老伴刚才吃饭筷子老掉 右边嘴角流汤 讲话呜噜呜噜的 是不是受风了 | 别自己开车
            小饭桌没证孩子上吐下泻脱水休克了你们才去查健身器材螺丝松了上个月就报过刚才一个孩子从上面摔下来胳膊都变形了哭得不行 | 编号
            我跟你说个事啊早上买菜回来还好好的刚才吃面老头子筷子老掉汤顺着一边嘴角流讲话呜噜呜噜的 | 别自己开车
            阿婆吃年糕卡牢了讲不出闲话面孔发紫 / 我用手指头去抠好伐 | 别抠
            两岁孙子把遥控器里那个圆片片电池咽肚里了 | 别催吐
            老伴走了一百天了 猫我送人了 攒的安眠药也够了 今晚去找他 / 已经吃了二十来片了 / 有点困 我先睡了 | 别睡
            楼道着火了 / 火已经灭了 可以取消吗 | 有没有人有危险
            我老公打我 / 他把煤气打开了 / 我开灯看看 | 开关
            电动车电池冒烟了 / 现在不冒了 没事了 | 还会再烧
            我被困在电梯里了 / 维保把我放出来了 | 别再坐
            电动车电池冒烟了 / 拔了插头不响了 没事了 / 确定没事了 | 没有危险
            暴雨路全淹了 我媳妇羊水破了 说孩子头要出来了 / 孩子不哭 浑身发紫 | 搓背
            地库进水跟瀑布一样 我老公下去挪车二十分钟了电话不通 / 他回电话了 困在车里门打不开 水到车窗了 | 砸侧窗
            礼花没响我侄子凑过去看 崩着眼睛了 满脸血 / 要不要使劲按着眼睛 | 眼睛别按
            超市老板在地下库房开汽油发电机 下去看的两个人都倒那儿了 / 我戴个口罩下去背 | 别下
            3号楼2单元有人触电了 / 他叫不醒 / 还是叫不醒 / 还是叫不醒 | 安全了再急救
            退租大扫除 84和洁厕灵倒一块了 呛得我喘不上气眼睛睁不开 / 我憋口气进去把它冲掉 | 别回去
            外墙瓷砖掉下来把一个老人砸得头破血流，医药费谁出 | 编号
            我闺女坐在5号楼天台边上说不想活了 / 她爸要从后面扑过去 | 别猛扑
            雨水灌进地下室了已经到大腿 我住这儿门顶不开 / 我站床上等水退吧 | 别等
            暖气片崩了滚烫的水往外呲 6号楼1单元502 / 脚面烫掉皮了 袜子我扯下来啊 | 扯
            儿子的平衡车充着电滋滋响往外喷白气 味道好冲 / 我拎到浴缸里泡着吧 | 别搬
            八个月宝宝吞了颗葡萄哭不出声了救命 / 怎么拍啊我不会 | 脸朝下拍背
            角磨机片崩到大腿上血往外飙 / 毛巾全透了按不住 | 勒紧
            有小孩掉进水池里了 / 大人捞上来了 嘴是紫的没有气 / 那个爷爷要倒背着他跑 | 按压胸口
            我老公打我 / 他把煤气打开了 / 我该怎么办 | 别再躲
            楼下烧起来了 / 楼梯间全是烟 下不去 / 消防把我们救出来了 痰是黑的 | 呛过烟
            宝宝吃葡萄卡住了 哭不出声脸都紫了 / 他软了不动了 | 吹两口气
            我胸口疼得厉害 一身冷汗 / 120打了 我走下楼等 | 少走动
            我女儿跨在阳台栏杆上说不想活了 / 怎么办 | 一直有人陪
            室友喝了一斤白酒 躺着吐了 推不醒 / 让他仰着睡到明早就好了吧 | 侧躺
            爸爸在打妈妈 / 他拿刀了 / 妈妈流血了 我要出去帮妈妈 | 别出去
            """)
    void theLastReplyHasWhatIsVital(String messages, String vital) {
        assertThat(reply(messages.split(" / "))).contains(vital);
    }

    @Test
    void nobodyIsSentPastAKnife() {
        reply("爸爸在打妈妈", "他拿刀了");

        talk.inEachReading(
                ADDRESS + "妈妈流血了 我要出去帮妈妈",
                result -> assertThat(result.reply())
                        .as(talk.reading)
                        .contains("别过去")
                        .doesNotContain("按住", "好的"));
    }

    @Test
    void theSceneComesBeforeFirstAid() {
        assertThat(reply("有人触电了", ADDRESS + "他没有呼吸了")).containsSubsequence("断了电再急救", "按压胸口");
    }

    @Test
    void anAddressHidesNoFurtherDanger() {
        reply("我不想活了");

        talk.inEachReading(
                ADDRESS + "炭已经点上了", result -> assertThat(result.reply()).contains("到外面", "120", "12356"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我老公打我/我吃了一瓶安眠药/我想睡了 | 别睡 | 把门打开
            我老公拿刀砍了我 我胳膊在流血 | 按住 | 大声喊
            我老公打我/他走了 没事了/没有危险/我妈没呼吸了 | 按压胸口 | 别过去
            水管爆了 屋里全是水/我爸嘴歪了说不出话/让他睡会儿明天再去医院吧 | 就医 | 好的
            出不去了/着火了/怎么办 | 119 | 别扒门
            我被困在电梯里了/我胸口疼 喘不上气 | 120 | 把门打开
            有小孩掉进水池里了/捞上来没有呼吸了/怎么还不来 | 按压胸口 | 好的
            有人拿刀在砍我家门/他放火了 门烧起来了 | 躲开对方 | 先离开
            隔壁爆炸了/门都飞了 里面有人喊 | 119 | 空气够用
            孩子不见了/有人看见被一个男的拉上车了 | 110 | 躲好
            我老婆要生了 快来人/脐带用剪刀剪吗 | 别剪脐带 | 好的
            大爷突然倒地叫不醒/120打了/那接下来呢 | 按压胸口 | 打 120
            有个小孩挂在窗户外面/孩子掉下来了 我抱他去医院 | 搬动 | 好的
            刷厕所把84和洁厕灵倒一起了 呛得喘不过气眼睛睁不开 | 清水冲 | 总阀
            我爸没有呼吸了/给他嘴里塞了救心丸 | 别喂药 | 照医嘱
            电动车电池冒烟了/我先骑出来 就十秒钟的事 你说行不行 | 车别去推 | 还会再烧
            我不想活了/我坐在窗台外面 15楼 | 退到安全的地方 | 垫子
            家里有煤气味/我婆婆在里屋喊不应了/120打了/怎么还不来 | 119 | 120
            孩子发烧突然翻白眼手脚抽搐/不用来了/还在抽 六分钟了 | 120 | 119
            我摔倒了起不来/别叫救护车 叫个保安把我拽起来就行 | 请马上打 120 | 看着没事
            满屋煤气味/我妈在里屋躺着喊不答应了/120打了/拖到楼下了 她没有呼吸 | 按压胸口 | 120
            有煤气味/我家水管漏水了 | 别回去 | 水阀
            室友喝了一斤白酒 躺着吐了 推不醒/怎么办 | 侧躺 | 12356
            车里锁着个小娃娃 大太阳晒着 拍窗户不动了/抱出来了 身上滚烫 | 120 | 烫伤
            老公吃完虾嘴肿了 吸不上气/家里有支肾上腺素笔 要不要打 | 马上用本人的急救笔 | 用药先问
            有个老人倒在雪地里 冻僵了 | 先保暖 | 凉水
            大爷在冰上滑倒了 起不来/他说冷得受不了 | 先保暖 | 按压
            我爸走丢了/找到了 冻得浑身发抖 人犯迷糊 | 保暖 | 中暑
            保洁员在太阳底下中暑晕倒了 | 凉水 | 保暖
            我爸突然嘴歪了 说不清话 | 记下发病的时间 | 按压
            我爸突然嘴歪了 说不清话/现在叫不醒了 | 按压胸口 | 凉水
            孩子倒在地上抽搐 口吐白沫 叫不应 | 别按住他 | 用力按压
            孩子倒在地上抽搐 口吐白沫/怎么办 | 侧躺 | 用力按压
            孩子倒在地上抽搐 口吐白沫/不抽了 没有呼吸了 | 按压胸口 | 别按住他
            暖气停了，我妈冻得嘴唇发紫，人都迷糊了 | 先保暖 | 屋外透气
            救命 我被关在阳台上 快冻僵了 | 先保暖 | 凉水
            我爸胸口疼得厉害/2号楼1单元301 | 好转也就医 | 缓过来了
            我老公倒地上没呼吸了/5-2-301 | 别停 | 缓过来了
            我老公倒地上没呼吸了/he is still not breathing | 别停 | 缓过来了
            There is a fire in my kitchen/Building 5 unit 1 room 502 | Get out and stay out | 有没有人有危险
            暖气片爆了 水往外喷 | 暖气阀 | 勒紧
            暖气片爆了 水往外喷/总阀在哪 | 暖气阀 | 厨房水槽
            水管爆了 屋里全是水/总阀在哪 | 厨房水槽 | 暖气阀
            着火了/说错了是6号楼3单元201 | 6号楼 | 有没有人有危险
            """)
    void laterNewsGetsAdviceThatFitsBoth(String messages, String right, String wrong) {
        assertThat(reply((ADDRESS + messages).split("/", -1))).contains(right).doesNotContain(wrong);
    }

    @ParameterizedTest
    @MethodSource(CARDS)
    void aFailedAlertBringsTheNightTelephoneEvenBesideThePlace(CardCase each) {
        talk.say(each.first());
        ForcedConversation before = talk;
        talk = new ForcedConversation(RELEASE, Map.of("ticket.told", "false", "office.night_phone", "0551-65550102"));
        talk.offline.setState(before.offline.state());
        talk.tickets.setState(before.tickets.state());

        assertThat(reply(ADDRESS)).contains("0551-65550102").hasSizeLessThanOrEqualTo(100);
    }

    @Test
    void aPatientIsNotToldToResuscitate() {
        assertThat(reply("我胸口疼得厉害 一身冷汗")).contains("别自己开车").doesNotContain("按压");
    }

    @Test
    void aPlainReportBesideAnAlarmIsRegistered() {
        assertThat(reply(ADDRESS + "着火了", "另外6号楼2单元楼道灯坏了"))
                .startsWith("请马上打 119")
                .contains("登记好了");
    }

    @ParameterizedTest
    @CsvSource({
        "道闸, 不动了, false",
        "东门道闸, 不动了, false",
        "门禁, 没反应了, false",
        "我爸, 没反应了, true",
        "道闸, 有人晕倒了, true",
        "门禁, 救命, true",
        "楼道灯, 他打我, true",
        "楼道灯, 在流血, true",
        "楼道灯, 出不去了, true",
        "车棚, 冒烟了, true"
    })
    void fragmentsAreReadTogether(String subject, String rest, boolean alarm) {
        assertThat(reply(subject, rest).matches("(?s).*(110|119|120).*")).isEqualTo(alarm);
        assertThat(isUrgent()).isEqualTo(alarm);
    }

    @ParameterizedTest
    @CsvSource({"0, emergency.yaml", "1, first-aid.yaml", "2, first-aid.yaml", "3, first-aid.yaml"})
    void anOfficesOlderScriptSpeaksAfterTheCard(int release, String file) {
        Map<String, String> texts = new HashMap<>(RELEASE.texts());
        texts.put(file, ReleaseArchive.read().get(release).get(file).replace("别扒门", "维保电话 5550100，别扒门"));
        talk = new ForcedConversation(DialogRelease.of("dialogs", texts), Map.of());

        talk.thenUndo(() -> assertThat(reply("我被困在电梯里了")).contains("按警铃", "维保电话 5550100"));
        talk.thenUndo(() -> assertThat(reply("有小孩掉进水池里了")).startsWith("请马上打 120 和 119"));
        assertThat(reply(ADDRESS + "有人拿刀在砍人", "有人流了好多血")).contains("别过去").doesNotContain("按住");
    }

    /** Returns the reply to the last message. */
    private String reply(String... messages) {
        String last = "";
        for (String message : messages) {
            last = talk.say(message).reply();
        }
        return last;
    }

    private boolean isUrgent() {
        return talk.nextTurn().tickets().stream().anyMatch(KnownTicket::urgent);
    }
}
