package org.bandeng.nlu.privacy;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.community.ParkingDetails;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ParkingReaderTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            我的车位被人占了 B区23号 车牌宁A12345 | 宁A12345 | B区23号 | ''
            苏e·8k2m1停在ｃ区１０７ | 苏E8K2M1 | C区107 | ''
            粤Z1234港和宁A1234学堵着路 | 粤Z1234港、宁A1234学 | '' | ''
            宁AD 12345 | 宁AD12345 | '' | ''
            绿牌的 沪AD12345 | 沪AD12345 | '' | ''
            宁A12345和宁B 67890堵着路 | 宁A12345、宁B67890 | '' | ''
            车位被占，我的车牌是宁A11111，占位的是宁B22222 | 宁B22222 | '' | ''
            道闸不认我的车牌宁A11111 | 宁A11111 | '' | ''
            6号楼地库B12 | '' | B12 | ''
            128号车位有人停了 | '' | 128号 | ''
            车位号是B2-031 | '' | B2-031 | ''
            三号桩没反应 | '' | '' | 3号桩
            B区2号充电桩黑屏 | '' | '' | 2号桩
            12号插口充不上 | '' | '' | 12号插口
            充电棚2号桩的5号口 | '' | '' | 2号桩、5号口
            充电桩编号A03 | '' | '' | A03
            A03充电桩坏了 | '' | '' | A03桩
            """)
    void readsPlateBayAndCharger(String text, String plate, String bay, String charger) {
        assertThat(ParkingReader.read(text)).isEqualTo(new ParkingDetails(plate, bay, charger));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "3号楼充电桩坏了",
                "充电桩3号楼那边的",
                "B区3号楼门口",
                "B区12号楼",
                "地库B2层漏水",
                "A区2单元",
                "一辆奔驰E300停路上",
                "车位300元一个月",
                "车位是300块",
                "小区只有200个车位",
                "地铁2号口",
                "新iPhone丢了",
                "电话13800138000",
                ""
            })
    void otherNumbersAreNone(String text) {
        assertThat(ParkingReader.read(text)).isEqualTo(ParkingDetails.NONE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5号 | 充电桩坏了 | '' | 5号
            是12 | 充电桩坏了 | '' | 12号
            七号 | 插座充不上电 | '' | 7号
            23号 | 我的车位被占了 | 23号 | ''
            5号 | 2号充电桩坏了 | '' | ''
            5号楼 | 充电桩坏了 | '' | ''
            5号 | 有人飞线充电 | '' | ''
            5号 | 电动车乱停 | '' | ''
            """)
    void aBareNumberIsWhatTheReportLacks(String message, String report, String bay, String charger) {
        assertThat(ParkingReader.readNumber(message, report)).isEqualTo(new ParkingDetails("", bay, charger));
    }

    @Test
    void aFullFieldDropsItsOldestValue() {
        ParkingDetails five = new ParkingDetails("宁A11111、宁A22222、宁A33333、宁A44444、宁A55555", "", "");

        assertThat(five.plus(new ParkingDetails("宁A66666", "", "")).plate())
                .isEqualTo("宁A22222、宁A33333、宁A44444、宁A55555、宁A66666");
    }
}
