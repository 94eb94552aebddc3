package org.bandeng.nlu.question;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.community.settings.Fact;
import org.bandeng.nlu.question.EverydayQuestions.Detail;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EverydayQuestionsTest {

    @ParameterizedTest
    @CsvSource({
        "物业的电话是多少, PHONE",
        "找物业打哪个电话, PHONE",
        "幸福里物业电话多少, PHONE",
        "社区在哪, ADDRESS",
        "请问物业办公室怎么走啊, ADDRESS",
        "物业今天上班伐, HOURS",
        "物业中午休息吗, HOURS",
        "周末物业有人吗, HOURS",
        "周六能去社区办事吗, HOURS"
    })
    void findsTheDetailOfAnOffice(String words, Detail detail) {
        assertThat(EverydayQuestions.detailsIn(words)).containsExactly(detail);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "社区医院在哪",
                "物业费在哪交",
                "物业电话打不通",
                "师傅电话多少",
                "你们到哪了",
                "物业值班电话多少",
                "物业下班了打哪个电话",
                "有人吗",
                "我明天上班",
                "我给物业打电话了",
                "物业给我打个电话",
                "你们能给开门吗",
                "隔壁物业电话多少",
                "银行几点下班"
            })
    void somebodyElsesDetailIsNone(String words) {
        assertThat(EverydayQuestions.detailsIn(words)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "夜里维修电话多少, NIGHT_REPAIRS",
        "物业值班电话多少, NIGHT_REPAIRS",
        "物业下班了打哪个电话, NIGHT_REPAIRS",
        "维修要钱吗, REPAIR_COST",
        "物业费多少钱, PROPERTY_FEE",
        "物业费在哪交, PAYING_FEES",
        "门禁卡丢了, DOOR_CARD",
        "停车证怎么办, PARKING_PERMIT",
        "车位多少钱一个月, PARKING_FEE",
        "朋友开车来能停进来吗, VISITOR_PARKING",
        "垃圾几点扔, RUBBISH",
        "旧沙发扔哪, BULKY_WASTE",
        "周末能装修吗, BUILDING_HOURS",
        "装修要交押金吗, BUILDING_PERMIT",
        "装修垃圾放哪, BUILDING_WASTE",
        "居住证明怎么开, PROOF_OF_RESIDENCE"
    })
    void findsTheFact(String words, Fact fact) {
        assertThat(EverydayQuestions.factsIn(words)).containsExactly(fact);
    }

    @ParameterizedTest
    @CsvSource({"充电一次多少钱, true", "换纱窗什么价, true", "车子包月多少, true", "修热水器贵吗, true", "公交车月卡在哪办, false", "医保信息怎么修改, false"})
    void repairsParkingAndChargingAreThePropertys(String words, boolean property) {
        assertThat(EverydayQuestions.isPropertyBusiness(words)).isEqualTo(property);
    }

    @ParameterizedTest
    @ValueSource(strings = {"居住证怎么办", "物业费可以不交吗", "门禁卡刷不开怎么办", "车位被占了怎么办", "有人把沙发扔楼道了", "电动车停车多少钱", "维修基金要交钱吗"})
    void aFaultOrAnotherSubjectIsNoFact(String words) {
        assertThat(EverydayQuestions.factsIn(words)).isEmpty();
    }
}
