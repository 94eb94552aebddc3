package org.bandeng.ticket.chat;

import static org.assertj.core.api.Assertions.assertThat;

import org.bandeng.TownStories;
import org.bandeng.support.TestResident;
import org.bandeng.ticket.TicketNumber;
import org.bandeng.ticket.price.Price;
import org.bandeng.ticket.price.PriceRepository;

/** Base class for stories of one repair between a resident and the fitter. */
abstract class JobStories extends TownStories {

    static final String LOCK = "5号楼1单元301我家卧室门锁不好开";

    final TestResident auntLi = TestResident.of(program);

    TicketNumber accepted(String report) {
        TicketNumber job = auntLi.reports(report);
        hears(fitterZhao, "派给您一单，编号 " + job);
        aMomentPasses();
        assertThat(fitterZhao.says("收到")).contains("接单了");
        hears(auntLi, "接单");
        aMomentPasses();
        return job;
    }

    /** Taps a link in a reply. */
    static String tapsLink(TestResident person, String reply, String caption) {
        return person.taps(found(reply, "msgmenucontent=" + caption + "&msgmenuid=([0-9-]+)"), caption);
    }

    static String sentTo(TestResident person) {
        return program.rows("select content from message where direction = 'out' and resident_id = " + idOf(person))
                .toString();
    }

    static Price priceOf(TicketNumber job) {
        return program.bean(PriceRepository.class).of(ticket(job).id()).block();
    }
}
