package org.bandeng.simulation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The property companies, as the simulation has set them up. All other colleagues work for the community that runs the program. */
enum Company {
    HOME("幸福里物业服务中心", "幸福里", Person.MANAGER, Person.ZHAO, Person.QIAN, Person.SUN),
    OTHER("金水湾物业", "金水湾", Person.RIVAL);

    static final String OWN_COMMUNITY = "社区服务中心";

    /** The community of 金水湾. */
    static final String OTHER_COMMUNITY = "朝阳社区";

    final String office;
    final String estate;
    final Person dispatcher;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Person> repairers;

    Company(String office, String estate, Person dispatcher, Person... repairers) {
        this.office = office;
        this.estate = estate;
        this.dispatcher = dispatcher;
        this.repairers = List.of(repairers);
    }

    static Optional<Company> employing(@Nullable Person person) {
        return Stream.of(values())
                .filter(company ->
                        person != null && (company.dispatcher == person || company.repairers.contains(person)))
                .findFirst();
    }

    static Optional<Company> managing(TicketState ticket) {
        return Stream.of(values()).filter(company -> company.manages(ticket)).findFirst();
    }

    boolean manages(TicketState ticket) {
        return ticket.stairwell().startsWith(estate);
    }
}
