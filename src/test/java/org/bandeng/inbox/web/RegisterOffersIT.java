package org.bandeng.inbox.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.bandeng.TownStories;
import org.bandeng.community.PlaceId;
import org.bandeng.community.household.FlatAddress;
import org.bandeng.community.household.FlatRepository;
import org.bandeng.community.household.Occupant;
import org.bandeng.community.household.OccupantRepository;
import org.bandeng.support.Tags;
import org.bandeng.support.TestResident;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Staff are offered the link to the register only when flat and telephone number both match. */
@Tag(Tags.SLOW)
class RegisterOffersIT extends TownStories {

    private long flat;

    @BeforeEach
    void theRegisterListsAFlat() {
        FlatAddress address = new FlatAddress(
                new PlaceId(
                        (long) program.value("select home_id from resident where id = " + idOf(livingAt("6号楼2单元101")))),
                "501");
        FlatRepository flats = program.bean(FlatRepository.class);
        flat = flats.add(List.of(address), false)
                .then(flats.find(address))
                .block()
                .id();
        program.bean(OccupantRepository.class)
                .add(List.of(new OccupantRepository.Entry(0, flat, Occupant.of("李桂兰", "13705550188", ""))))
                .block();
    }

    @Test
    @Tag(Tags.MAIN_PATH)
    void oneClickLinksAReporter() throws Exception {
        TestResident resident = TestResident.of(program);
        resident.reports("6号楼2单元501 水龙头一直滴水，电话13705550188");
        String card = "/inbox/residents/" + idOf(resident);
        assertThat(page(card).select("#contact-register").text()).contains("6号楼2单元501");
        assertThat(program.rows("select 1 from flat_confirmation")).isEmpty();
        sends(card, "/contact", "flat=" + flat);
        assertThat(page(card).select("#contact").text())
                .contains("李桂兰", "工作人员确认")
                .doesNotContain("跟台账对得上");
    }

    @ParameterizedTest
    @ValueSource(strings = {"6号楼2单元502 水龙头一直滴水，电话13705550188", "6号楼2单元501 水龙头一直滴水，电话13705550199"})
    void halfAMatchOffersNothing(String report) throws Exception {
        TestResident resident = TestResident.of(program);
        resident.reports(report);
        assertThat(page("/inbox/residents/" + idOf(resident)).select("#contact-register"))
                .isEmpty();
    }
}
