package org.bandeng.conversation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.support.ResidentTickets;
import org.bandeng.support.Staff;
import org.bandeng.support.Tags;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketAction;
import org.bandeng.ticket.TicketNumber;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Residents add to, correct and withdraw reports in free text, and their tickets change accordingly. */
@Tag(Tags.SLOW)
class ConversationRepairIT {

    private final TestProgram program = TestEnvironment.program();
    private final TestResident auntLi = TestResident.of(program);

    @BeforeEach
    void thePlatformWorks() {
        TestEnvironment.weChat().works();
    }

    @ParameterizedTest
    @CsvSource({
        "不用给我回电话 扫了就行, true",
        "照片就算了 我不会拍, true",
        "先别取消, true",
        "别把垃圾那个取消了, true",
        "你怎么把我那单撤了, true",
        "电梯那个取消, true",
        "算了，我等明天吧, true",
        "不麻烦的话今天来一下, true",
        "今天别来了 明天再来, true",
        "我没说要取消, true",
        "再不修以后我不报了, true",
        "在六楼水表井后头, true",
        "嗯嗯, true",
        "一直没人修，以后不报了, true",
        "不取消, true",
        "算了 我先忍忍 你们尽快, true",
        "我不在家 别白跑, true",
        "先别上门, true",
        "人家是在搬家 当我没说, false",
        "已经没了 不用来了, false"
    })
    void onlyAClearWithdrawalEndsTheTicket(String words, boolean open) {
        auntLi.reports("10号楼4单元门口的垃圾没人扫");

        saysAndConfirms(words, !open);

        assertThat(herTickets("open")).containsExactly(open);
    }

    @ParameterizedTest
    @ValueSource(strings = {"喂", "救命", "已经报警了", "我们都出来了", "我没事", "南门的杆子快抬起来让消防车进"})
    void wordsDuringAFireReachItsTicket(String words) {
        auntLi.says("9号楼4单元着火了");

        assertThat(auntLi.says(words)).doesNotContain("再跟您确认");

        assertThat(herTickets("(select note from ticket_event where ticket_id = t.id order by id desc limit 1)"))
                .containsExactly(words);
    }

    @ParameterizedTest
    @ValueSource(strings = {"有人被困", "我被困在家里了"})
    void peopleTrappedInAFireGetAdviceForAFire(String words) {
        auntLi.says("9号楼4单元着火了");

        assertThat(auntLi.says(words)).contains("119", "到窗口呼救").doesNotContain("空气够用");
    }

    @Test
    void aReportKeepsTheBuildingThatTheResidentIntroducedHerselfWith() {
        auntLi.says("我是11号楼的");
        assertThat(auntLi.says("楼上天天半夜拖椅子")).contains("幸福里11号楼", "是几单元？");
        auntLi.says("3单元");

        assertThat(herTickets("place_text")).containsExactly("幸福里11号楼3单元");
    }

    @ParameterizedTest
    @ValueSource(strings = {"我是11号楼的王秀兰，今年78了", "我帮我婆婆报一下"})
    void anIntroductionIsNoReport(String words) {
        assertThat(auntLi.says(words)).contains("？");
        assertThat(herTickets("open")).isEmpty();
    }

    @Test
    void thanksAreNoPlace() {
        auntLi.says("楼上天天半夜拖椅子 吵死了");
        auntLi.says("2单元101");

        assertThat(auntLi.says("谢谢你啊同志")).doesNotContain("谢谢你啊同志");

        assertThat(herTickets("place_text")).doesNotContain("谢谢你啊同志");
    }

    @Test
    void neitherAnEmergencyNumberNorAGuessedFloorBecomesPartOfTheAddress() {
        auntLi.says("着火了！11号楼有一家阳台冒黑烟");
        auntLi.says("3单元，大概七八楼，119打了");

        assertThat(herTickets("place_text")).containsExactly("幸福里11号楼3单元");
    }

    @Test
    void aNumberWithARemarkIsAcknowledgedOnce() {
        auntLi.reports("11号楼3单元401水管冻住了");

        assertThat(auntLi.says("我在外地回不去，到了打我电话13900001234，我姓赵")).containsOnlyOnce("编号");
        assertThat(herTickets("(select note from ticket_event where ticket_id = t.id order by id desc limit 1)"))
                .singleElement()
                .asString()
                .contains("回不去", "13900001234");
    }

    @Test
    void sheIsToldWhereTheValveUsuallyIs() {
        auntLi.reports("11号楼3单元302暖气片接头漏水");

        assertThat(auntLi.says("那个阀门在哪儿啊")).contains("水表旁边");
    }

    @Test
    void aWishToBeToldIsNoNewsThatItIsFixed() {
        auntLi.reports("11号楼3单元电梯坏了");

        assertThat(auntLi.says("修好了告诉我一声")).contains("记到编号").doesNotContain("办结");
    }

    @Test
    void aReportAboutTheNextUnitIsNotFiledAtTheFirst() {
        auntLi.reports("11号楼3单元电梯坏了");

        auntLi.says("旁边单元的门禁也坏了");

        assertThat(herTickets("place_text")).containsExactly("幸福里11号楼3单元");
    }

    @Test
    void aWithdrawalOfTwoJobsSparesAThird() {
        auntLi.reports("11号楼3单元601我家厨房下水堵了");
        saysAndConfirms("下水那个不用了", true);
        auntLi.reports("11号楼3单元楼道的灯不亮");
        auntLi.reports("另外11号楼3单元电梯坏了");

        auntLi.says("灯和下水两个都不用了");

        assertThat(herTickets("category || ' ' || open")).contains("elevator true");
    }

    @Test
    void aSecondReportNextToTheFirstTakesItsPlace() {
        auntLi.reports("健身园的漫步机坏了");
        auntLi.reports("旁边的长椅也断了一根木条");

        assertThat(herTickets("place_text")).containsExactly("幸福里健身园", "幸福里健身园");
    }

    @Test
    void sheCanSayThatARepairIsNoDispute() {
        auntLi.reports("11号楼3单元隔壁老跟我家吵架");

        auntLi.says("不是纠纷，就是对讲机不响了，要人来修");

        assertThat(herTickets("category")).containsExactly("security-fire");
    }

    @Test
    void aSlowBeginningOpensNoTicketAndKeepsTheBuilding() {
        auntLi.says("11号楼3单元");
        assertThat(auntLi.says("有个事想反映")).contains("具体是什么情况");
        auntLi.reports("楼道灯坏了");

        assertThat(herTickets("category || place_text")).containsExactly("lighting幸福里11号楼3单元");
    }

    @Test
    void anAddressAfterAReportIsHerHome() {
        auntLi.reports("6号楼3单元楼道灯坏了");

        assertThat(auntLi.says("我住5号楼1单元501")).contains("您住在幸福里5号楼1单元501");
        assertThat(herTickets("place_text || '/' || home_room")).containsExactly("幸福里6号楼3单元/501");
    }

    @Test
    void anAddressJustBeforeAnAlarmIsItsPlace() {
        auntLi.says("9号楼3单元");
        auntLi.says("屋里煤气味很重");

        assertThat(herTickets("category || place_text")).containsExactly("emergency幸福里9号楼3单元");
    }

    @Test
    void peopleLeftInAFireAreNotFetched() {
        auntLi.says("9号楼4单元着火了");

        assertThat(auntLi.says("我妈还在里面出不来")).contains("119", "别自己冒险去救").doesNotContain("空气够用");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"11号楼3单元 我住502 是602", "11号楼3单元 我住502 是602，麻烦了", "我住11-3-502 就是楼上602", "11号楼3单元 我家502，楼上602天天吵"})
    void noiseIsRegisteredAtItsSourceAndNotAtHerFlat(String answer) {
        auntLi.says("楼上天天半夜拖椅子 吵死了");
        auntLi.says(answer);

        assertThat(herTickets("place_text")).containsExactly("幸福里11号楼3单元602");
    }

    @ParameterizedTest
    @ValueSource(strings = {"我住11号楼3单元502 就我正上方那家", "我家是11号楼3单元502，头顶那户", "11号楼3单元502隔壁"})
    void aNeighbourWithoutANumberIsNotLookedForAtHerFlat(String answer) {
        auntLi.says("天天半夜拖椅子 吵死了");
        auntLi.says(answer);

        assertThat(herTickets("place_text")).containsExactly("幸福里11号楼3单元");
    }

    @ParameterizedTest
    @CsvSource({"帮我妈报个修 她家下水堵了, road-drainage", "帮我婆婆报修 她家没电了, water-power-gas-heating"})
    void aReportForSomebodyElseIsSortedByItsProblem(String words, String category) {
        auntLi.says(words);
        auntLi.reports("11号楼3单元103");

        assertThat(herTickets("category")).containsExactly(category);
    }

    @ParameterizedTest
    @ValueSource(strings = {"什么声音 我说的是电动车", "是同一件事", "我是补充一下"})
    void aDetailThatWasTakenForAReportReturnsToItsTicket(String protest) {
        auntLi.reports("11号楼3单元有人把电动车推上楼");
        assertThat(auntLi.says("对面楼有人半夜唱歌吵得睡不着觉")).contains("从哪里来");

        assertThat(auntLi.says(protest)).contains("已经记到");

        assertThat(herTickets("(select note from ticket_event where ticket_id = t.id order by id desc limit 1)"))
                .containsExactly("对面楼有人半夜唱歌吵得睡不着觉，" + protest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"灯要修 下水不用了", "下水不用了", "下水那个不用了"})
    void aRepeatedWithdrawalSparesHerOtherTicket(String words) {
        auntLi.reports("11号楼3单元601我家厨房下水堵了");
        auntLi.reports("另外11号楼3单元楼道的灯也不亮");
        saysAndConfirms("下水那个不用了", true);

        auntLi.says(words);

        assertThat(herTickets("category || ' ' || open"))
                .containsExactlyInAnyOrder("road-drainage false", "lighting true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"灯要修 下水不用了", "灯继续修，下水不用了", "灯还没好，下水不用了", "灯要修但是下水不用了", "灯还是不亮，要修下水的那单撤了吧"})
    void aWithdrawalSparesTheLampThatSheStillWants(String words) {
        auntLi.reports("11号楼3单元601我家厨房下水堵了");
        auntLi.reports("另外11号楼3单元楼道的灯也不亮");

        auntLi.says(words);

        assertThat(herTickets("category || ' ' || open")).contains("lighting true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"灯没必要修了，取消吧", "本来要修灯的，现在不用了", "灯还是不亮，算了不用修了", "下水要修 灯不用了"})
    void withdrawingTheLampNeverEndsTheDrain(String words) {
        auntLi.reports("11号楼3单元楼道的灯不亮");
        auntLi.reports("另外11号楼3单元601我家厨房下水堵了");

        auntLi.says(words);

        assertThat(herTickets("category || ' ' || open")).contains("road-drainage true");
    }

    @ParameterizedTest
    @ValueSource(strings = {"我住11号楼3单元502，楼上602装修把我家水管震裂了", "我家11号楼3单元502是220v的插座没电"})
    void aFaultInHerFlatStaysThere(String words) {
        auntLi.reports(words);

        assertThat(herTickets("place_text")).containsExactly("幸福里11号楼3单元502");
    }

    @Test
    void aNeighboursTicketThatHasJustEndedDoesNotSwallowHerReport() {
        TicketNumber neighbours = TestResident.of(program).reports("12号楼4单元信箱锁坏了");
        assertThat(auntLi.says("12号楼4单元的信箱锁坏了")).contains("报过了");
        Staff.wangFang(program).does(TicketAction.WITHDRAW, neighbours, "重复");

        assertThat(auntLi.says("是")).contains("登记好了");
        assertThat(herTickets("category")).containsExactly("facilities");
    }

    @ParameterizedTest
    @CsvSource({
        "哎呀搞错了 我以为1是最好 要打5分, 5",
        "弄反了弄反了 我是想给5分的 师傅挺好, 5",
        "不好意思啊 我当1是第一名呢 给5分, 5",
        "本来想给5分的 结果又坏了, 1",
        "修成这样还想要5分, 1"
    })
    void aRatingIsCorrectedInHerOwnWords(String words, String rating) {
        herLampIsRepaired();
        assertThat(auntLi.says("1")).contains("重新打开");

        // A bot that is not sure asks for the number again.
        if (auntLi.says(words).contains("打个分")) {
            auntLi.says("5");
        }

        assertThat(herTickets("(select max(score)::text from survey where ticket_id = t.id)"))
                .containsExactly(rating);
    }

    @Test
    void onlyANeighboursTicketAboutTheSameThingIsOffered() {
        TestResident.of(program).reports("11号楼3单元王阿姨用的信箱锁坏了");

        assertThat(TestResident.of(program).says("11号楼3单元的门禁坏了")).doesNotContain("信箱");
        assertThat(auntLi.says("11号楼3单元的信报箱锁坏了")).contains("的信箱是").doesNotContain("王阿姨");
    }

    @Test
    void aResidentWhoJoinedTheWrongTicketGetsHerOwn() {
        TestResident.of(program).reports("11号楼4单元的电梯按钮坏了");
        auntLi.says("11号楼4单元的电梯按钮坏了");
        auntLi.says("是");

        assertThat(auntLi.says("那你单独给我报吧")).contains("具体是什么情况");
        auntLi.reports("11号楼4单元的电梯里灯不亮");

        assertThat(herTickets("open")).containsExactly(true);
    }

    @Test
    void anAddressInPiecesReachesTheEmergencyTicket() {
        auntLi.says("着火了快来人");
        auntLi.says("3号楼");

        assertThat(auntLi.says("二单元一零二")).contains("3号楼2单元102");

        assertThat(herTickets("place_text")).containsExactly("幸福里3号楼2单元102");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2单元没有烟", "我们跑到2单元门口了"})
    void aMentionedUnitDoesNotMoveTheFire(String words) {
        auntLi.says("8号楼着火了");

        auntLi.says(words);

        assertThat(herTickets("place_text")).containsExactly("幸福里8号楼");
    }

    @ParameterizedTest
    @ValueSource(strings = {"电梯坏了赶紧派人来", "门禁坏了什么时候来修"})
    void anImpatientReportOfAnotherFaultIsNoReminder(String words) {
        auntLi.reports("12号楼2单元1901厨房水管漏水");

        assertThat(auntLi.says(words)).doesNotContain("催", "记到");
    }

    @Test
    void aLostChildsDescriptionReachesTheTicket() {
        auntLi.says("孩子不见了");

        auntLi.says("4岁男孩 蓝色羽绒服 刚才在中心广场");

        assertThat(herTickets("summary")).singleElement().asString().contains("蓝色羽绒服");
    }

    @Test
    void aWithdrawalByNameLeavesTheOpenReportAlone() {
        auntLi.reports("我家厨房下水堵了 12号楼3单元1805");
        auntLi.says("另外别的地方有盏路灯不亮");

        assertThat(saysAndConfirms("下水那个不用了 灯还得修", true)).contains("撤回了", "几号楼");

        assertThat(herTickets("open")).containsExactly(false);
    }

    @Test
    void aSecondQuestionJoinsTheForwardedOne() {
        auntLi.says("想问下车位还有租的吗");

        auntLi.says("一个月多少");

        assertThat(herTickets("summary")).singleElement().asString().contains("车位", "一个月多少");
    }

    @ParameterizedTest
    @ValueSource(strings = {"他在2单元门口", "2单元门口", "是2单元的5楼 火很大"})
    void aUnitWithMoreWordsNarrowsTheEmergency(String words) {
        auntLi.says("11号楼着火了");

        auntLi.says(words);

        assertThat(herTickets("place_text")).singleElement().asString().startsWith("幸福里11号楼2单元");
    }

    @Test
    void aResidentWhoCannotNameThePlaceStillGetsATicket() {
        auntLi.says("路灯坏了");

        assertThat(auntLi.says("我也说不上来")).contains("登记好了");
    }

    @Test
    void aPlaceCanBeCorrectedAtTheNeighboursTicket() {
        TestResident.of(program).reports("西门的垃圾桶倒了");
        assertThat(auntLi.says("西门的垃圾桶倒了")).contains("已经报过了");

        auntLi.reports("不对 是南门");

        assertThat(herTickets("place_text")).containsExactly("幸福里南门");
    }

    @Test
    void aLandmarkDuringAFireOpensNoSecondTicket() {
        auntLi.says("地下车库着火了");

        assertThat(auntLi.says("A区 靠近3号楼电梯口")).contains("记下了");

        assertThat(herTickets("place_text")).containsExactly("幸福里地下车库");
    }

    @ParameterizedTest
    @CsvSource({
        "油锅起火了, 别泼水, 弯腰",
        "楼道里全是烟 我在6楼, 别硬冲, 先离开",
        "宝宝吃果冻卡住了 脸都紫了, 拍背, 按压胸口正中",
        "有个小孩爬到窗户外面了 挂在防盗网上, 119, 12356",
        "9号楼楼顶边上坐着个女的 看着要跳, 110, 12356",
        "我在楼顶坐着 不想活了, 12356, 别围观",
        "不想活了 在天台坐着, 12356, 别围观",
        "我在10号楼天台 没有人在乎我 想跳下去, 12356, 别围观",
        "我在11号楼楼顶 有人逼我 我真的想跳下去, 12356, 别围观",
        "9号楼1单元老人吃饭噎住了 没反应了, 按压胸口, 肚脐",
        "9号楼着火了 我在12楼 能坐电梯下去吗, 别硬冲, 先离开",
        "上礼拜我在1号楼1单元电梯被困了十分钟 想问问修好没有, 编号, 别扒门",
        "楼道电动车着火了 我家锅里还炖着汤, 先离开, 锅盖",
        "楼顶有人要跳楼 我在楼下, 别围观, 12356",
        "着火了 孩子爬到窗台上了 屋里全是烟, 湿毛巾, 敲这家的门",
        "我家着火了 楼道里没有浓烟, 先离开, 别硬冲",
        "地库进水了 水涨得很快 都到小腿了, 别下去, 总阀"
    })
    void firstAidFitsTheSituation(String words, String advice, String wrongAdvice) {
        assertThat(auntLi.says(words)).contains(advice).doesNotContain(wrongAdvice);
    }

    @ParameterizedTest
    @ValueSource(strings = {"是停水了吗", "洗衣机洗到一半就停了"})
    void wordsBeforeTheAddressStayWithTheReport(String words) {
        auntLi.says("家里没水了");
        auntLi.says(words);

        auntLi.reports("12号楼3单元1703");

        assertThat(herTickets("summary")).singleElement().asString().contains(words);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "明天上午来吧 今天家里没人",
                "能一起修吗",
                "收到没",
                "地址是12号楼吧 别跑错了",
                "老人多 别摔着了",
                "没有煤气味",
                "现在登记的是哪个地址",
                "我下个月搬到7号楼1单元 先说一声"
            })
    void wordsThatUrgeNobodyLeaveTheTicketAsItIs(String words) {
        auntLi.reports("12号楼2单元1601厨房下水道堵了");

        assertThat(auntLi.says(words)).doesNotContain("催");

        assertThat(herTickets("place_text")).containsExactly("幸福里12号楼2单元1601");
    }

    @ParameterizedTest
    @CsvSource({"两个都不用了, 都撤, false, false", "电梯那个取消, 是, false, true"})
    void aWithdrawalEndsTheTicketsThatItNames(String words, String answer, boolean lift, boolean window) {
        auntLi.reports("12号楼1单元电梯按钮按不动");
        auntLi.reports("11号楼1单元楼道窗户玻璃碎了");

        auntLi.says(words);
        auntLi.says(answer);

        assertThat(herTickets("open")).containsExactly(lift, window);
    }

    @Test
    void aTemperatureIsNoPartOfAnAddress() {
        auntLi.reports("12号楼4单元1001家里才15度");

        assertThat(herTickets("summary")).singleElement().asString().contains("15度");
    }

    @Test
    void aRecurringEmergencyReusesItsTicket() {
        auntLi.says("9号楼3单元有人晕倒了");
        assertThat(auntLi.says("没事了 虚惊一场")).contains("可能再犯").doesNotContain("没有危险");

        assertThat(auntLi.says("又不行了")).contains("请马上打 120");

        assertThat(herTickets("summary")).singleElement().asString().contains("又不行了");
    }

    @ParameterizedTest
    @ValueSource(strings = {"help", "Help", "/:strong", "/:rose", "/::)", "算了不弄了", "我想问问"})
    void wordsThatReportNothingOpenNoTicket(String words) {
        assertThat(auntLi.says(words)).isNotEmpty();
        assertThat(herTickets("summary")).isEmpty();
    }

    @Test
    void anotherFlatGetsItsOwnTicket() {
        TestResident.of(program).reports("6号楼2单元301马桶堵了");

        assertThat(auntLi.says("6号楼2单元102马桶堵了")).contains("登记好了");
    }

    @Test
    void aLostChildGetsItsOwnAdvice() {
        assertThat(auntLi.says("四岁女儿在南门一转眼不见了")).contains("110", "衣着").doesNotContain("锁好门");
    }

    @ParameterizedTest
    @CsvSource({
        "我住10号楼2单元 不过堵的是11号楼3单元门口的下水道, 幸福里11号楼3单元",
        "我妈家厕所灯坏了 我住2号楼 她住9号楼4单元103, 幸福里9号楼4单元103",
        "我住3号楼2单元，家里着火了，就在5号楼对面, 幸福里3号楼2单元",
        "我现在住5号楼2单元301，屋里有蟑螂, 幸福里5号楼2单元301",
        "11号楼4单元那盏路灯不亮 遛狗都看不清路, 幸福里11号楼4单元",
        "11号楼2单元门口有车乱停 苏B3K218, 幸福里11号楼2单元"
    })
    void theTicketNamesWhereTheTroubleIs(String words, String place) {
        auntLi.reports(words);

        assertThat(herTickets("place_text")).containsExactly(place);
    }

    @ParameterizedTest
    @ValueSource(strings = {"以后报修都按8栋4单元803这个地址", "新来的租户 住8幢四单元803 备注一下"})
    void anAddressInManyWordsOpensNoTicket(String words) {
        assertThat(auntLi.says(words)).contains("您住在幸福里8号楼4单元803");
        assertThat(herTickets("open")).isEmpty();
    }

    @Test
    void aResidentReturnsToTheBotInOwnWords() {
        auntLi.says("人工");

        assertThat(auntLi.says("别让机器人回我")).doesNotContain("我在呢");
        assertThat(auntLi.says("不等了 还是让机器人来吧")).contains("我在呢");
    }

    @ParameterizedTest
    @ValueSource(strings = {"等等，还是得修，别取消", "取消错了", "不对还是来吧", "我没让你撤啊", "还是来修一下吧"})
    void aWithdrawalCanBeTakenBack(String words) {
        auntLi.reports("10号楼3单元楼道窗户玻璃碎了");
        saysAndConfirms("帮我取消吧", true);

        auntLi.reports(words);

        assertThat(herTickets("open || words")).containsExactly("true10号楼3单元楼道窗户玻璃碎了");
    }

    @ParameterizedTest
    @CsvSource({"5号楼4单元马桶堵了，还是来修一下吧, 马桶", "11号楼4单元楼道灯又不亮了, 又不亮"})
    void aReportAfterAWithdrawalKeepsItsWords(String words, String subject) {
        auntLi.reports("11号楼4单元楼道灯坏了");
        saysAndConfirms("帮我取消吧", true);

        auntLi.reports(words);

        assertThat(herTickets("open and summary like '%" + subject + "%'")).containsExactlyInAnyOrder(false, true);
    }

    @Test
    void aKnownQuestionIsAnsweredInsideAReport() {
        auntLi.says("楼道灯坏了");

        assertThat(auntLi.says("对了居住证怎么办")).contains("居住登记", "登记好了", "还差具体地点");
        auntLi.says("11号楼3单元");

        assertThat(herTickets("category || place_text")).containsExactly("lighting幸福里11号楼3单元");
    }

    @Test
    void aRoomCanBeCorrectedAlone() {
        auntLi.reports("8号楼3单元302暖气片滴水");

        auntLi.says("门牌号写错了，是402");

        assertThat(herTickets("place_text")).containsExactly("幸福里8号楼3单元402");
    }

    @Test
    void aSecondReportCanReferToTheFirstPlace() {
        auntLi.reports("12号楼3单元门禁刷不开");
        auntLi.reports("对了，楼道灯也坏了");
        auntLi.says("有人乱贴广告");

        auntLi.reports("就刚才那个单元");

        assertThat(herTickets("place_text")).hasSize(3).containsOnly("幸福里12号楼3单元");
    }

    @Test
    void aRelapseIsNoCommentOnAGoodRating() {
        herLampIsRepaired();
        auntLi.says("5分");

        assertThat(auntLi.says("昨天修的灯又不亮了")).contains("已经重新打开");

        assertThat(herTickets("open")).containsExactly(true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"师傅电话多少", "这个收费吗", "家里要留人吗"})
    void aQuestionAboutTheJobStaysWithItsTicket(String question) {
        auntLi.reports("10号楼1单元302厨房漏水");

        auntLi.says(question);

        assertThat(herTickets("(select note from ticket_event where ticket_id = t.id order by id desc limit 1)"))
                .containsExactly(question);
    }

    @ParameterizedTest
    @CsvSource({
        "太臭了, 12号楼旁边化粪池冒了, 化粪池",
        "我上周报的漏水怎么还没人来, 6号楼2单元602, 漏水",
        "门禁刷不开了, 8-2单元, 门禁",
        "上周报的路灯怎么还没修, 中心广场那个, 路灯",
        "楼上半夜拖椅子吵死了, 我住10号楼2单元301，就我头顶那家, 头顶"
    })
    void bothMessagesMakeTheTicket(String first, String second, String subject) {
        auntLi.says(first);

        auntLi.reports(second);

        assertThat(herTickets("summary")).singleElement().asString().contains(subject);
    }

    @ParameterizedTest
    @CsvSource({
        "不是灯，是门禁坏了, security-fire",
        "说错了 不是灯 是下水道堵了, road-drainage",
        "不是楼道灯 是电梯口的灯, lighting",
        "不对 在电梯旁边, lighting"
    })
    void theReporterCorrectsWhatIsBroken(String words, String category) {
        auntLi.reports("6号楼3单元楼道灯坏了");
        auntLi.says(words);

        assertThat(herTickets("category")).containsExactly(category);
    }

    @ParameterizedTest
    @CsvSource({"1, 按错了 是5分, 5, false", "5, 点错了，应该是1, 1, true", "4分 还不错, 改成5分吧, 5, false"})
    void aRatingCanBeCorrected(String first, String correction, int score, boolean open) {
        herLampIsRepaired();
        auntLi.says(first);
        auntLi.says(correction);

        assertThat(herTickets("(select score::int from survey where ticket_id = t.id)"))
                .containsExactly(score);
        assertThat(herTickets("open")).containsExactly(open);
    }

    @Test
    void aRatingAndAReportInOneMessageBothCount() {
        herLampIsRepaired();

        assertThat(auntLi.says("5分，另外10号楼2单元门禁刷不开了")).contains("5 分记下了", "登记好了");
        assertThat(herTickets("category || ' ' || open"))
                .containsExactlyInAnyOrder("lighting false", "security-fire true");
    }

    @ParameterizedTest
    @CsvSource({"别说是我反映的, 不想让对方知道", "帮我保密啊, 不想让对方知道", "家里要留人吗, 请他们答复您"})
    void aCommentGetsAFittingAnswer(String words, String answer) {
        auntLi.reports("10号楼1单元楼上半夜拖椅子吵死了");

        assertThat(auntLi.says(words)).contains(answer);
    }

    @Test
    void whatIsFineGetsNoTicket() {
        auntLi.reports("灯是好的 电梯也没事 就是7号楼3单元门口的树该剪枝了");

        assertThat(herTickets("category")).containsExactly("greening");
    }

    @ParameterizedTest
    @CsvSource({"4单元也是, 幸福里6号楼4单元", "8号楼1单元的也不亮, 幸福里8号楼1单元", "还有9号楼2单元, 幸福里9号楼2单元"})
    void theSameProblemAtASecondPlaceGetsItsOwnTicket(String words, String place) {
        auntLi.reports("6号楼3单元楼道灯坏了");
        auntLi.reports(words);

        assertThat(herTickets("category || place_text"))
                .containsExactlyInAnyOrder("lighting幸福里6号楼3单元", "lighting" + place);
    }

    @ParameterizedTest
    @CsvSource({"就在7号楼对面, 的地点改成7号楼？", "我是2号楼的 路过看到的, 已经记到", "我现在在中心广场, 的地点改成中心广场？", "上次5号楼也是这样, 已经记到", "1单元的没坏, 已经记到"})
    void aPlaceInARemarkNeitherMovesNorOpensATicket(String words, String reply) {
        auntLi.reports("6号楼3单元楼道灯坏了");

        assertThat(auntLi.says(words)).contains(reply);
        assertThat(herTickets("place_text")).containsExactly("幸福里6号楼3单元");
    }

    @ParameterizedTest
    @ValueSource(strings = {"5号楼1单元窗户也破了", "我住5号楼1单元 家里马桶不下水", "我在东门看到有人乱贴广告", "10号楼4单元的保洁半个月没来拖过地了"})
    void anotherProblemElsewhereIsNoComment(String words) {
        auntLi.reports("6号楼3单元楼道灯坏了");
        auntLi.reports(words);

        assertThat(herTickets("category")).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void anotherReportDoesNotAnswerWhere() {
        auntLi.says("树该修剪了");

        assertThat(auntLi.says("3号楼3单元门禁刷不开了")).contains("我也记下了");
        auntLi.says("8号楼4单元");
        assertThat(herTickets("category || place_text"))
                .containsExactlyInAnyOrder("greening幸福里8号楼4单元", "security-fire幸福里3号楼3单元");
    }

    @ParameterizedTest
    @CsvSource({"东门的监控坏了, ''", "7号楼3单元501，门禁刷不开了, 501"})
    void aReportIsNotLostAsAnAddress(String words, String room) {
        auntLi.says("换地址");
        auntLi.says(words);

        assertThat(herTickets("category || home_room")).containsExactly("security-fire" + room);
    }

    @Test
    void anotherDangerAfterTheAllClearGetsItsOwnTicket() {
        auntLi.says("12号楼4单元电梯困人了");
        auntLi.says("出来了 没事了");

        assertThat(auntLi.says("热水器那边漏气了 屋里好大味道")).contains("在哪里");
        assertThat(herTickets("urgent")).containsExactly(true, true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"装反了，不是很满意", "按错了，不想给5分", "1013打错了，是5分"})
    void otherWordsDoNotReplaceARating(String words) {
        herLampIsRepaired();
        auntLi.says("2");
        auntLi.says(words);

        assertThat(herTickets("(select score::int from survey where ticket_id = t.id)"))
                .containsExactly(2);
    }

    private void herLampIsRepaired() {
        TicketNumber lamp = auntLi.reports("10号楼2单元楼道灯坏了");
        Staff.wangFang(program).does(TicketAction.ACCEPT, lamp, "");
        Staff.wangFang(program).does(TicketAction.RESOLVE, lamp, "换了灯泡");
    }

    /** Says the words and, if she means a withdrawal, answers the bot's question with yes. Returns the last reply. */
    private String saysAndConfirms(String words, boolean meansIt) {
        String reply = auntLi.says(words);
        return meansIt ? auntLi.says("是") : reply;
    }

    private List<Object> herTickets(String column) {
        return new ResidentTickets(program, auntLi).each(column);
    }

    @ParameterizedTest
    @CsvSource({"11号楼3单元单元门关不上, 估计是那个液压杆不行了", "11号楼4单元下水道堵了, 地上都是脏水了 快点啊", "12号楼3单元楼道灯坏了, 师傅要来的话先打个电话给我"})
    void aDetailOrAWishStaysOnItsOrdinaryTicket(String report, String detail) {
        auntLi.reports(report);

        assertThat(auntLi.says(detail)).contains("编号");

        assertThat(herTickets("urgent")).containsExactly(false);
    }

    @ParameterizedTest
    @CsvSource({"120马上到 你们快点来人, true", "救护车马上到 叫保安抬杆, false", "120说马上到 怎么还没来, true"})
    void onlyAComplaintAboutTheRescuersUrgesStaff(String words, boolean urges) {
        var number = TestResident.numberIn(auntLi.says("12号楼4单元有老人晕倒了"));

        auntLi.says(words);

        assertThat(program.rows(
                        "select 1 from ticket_event e join ticket t on t.id = ticket_id where type = 'urge' and number = "
                                + number))
                .hasSize(urges ? 1 : 0);
    }
}
