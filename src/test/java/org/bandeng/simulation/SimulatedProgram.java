package org.bandeng.simulation;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.Organisation;
import org.bandeng.community.OrganisationId;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.data.DueJob;
import org.bandeng.directory.importer.DirectoryImportService;
import org.bandeng.support.DatabaseSnapshot;
import org.bandeng.support.PreparedData;
import org.bandeng.support.SeveralEstates;
import org.bandeng.support.ShippedDialogs;
import org.bandeng.support.Staff;
import org.bandeng.support.TestEnvironment;
import org.bandeng.support.TestProgram;
import org.bandeng.ticket.routing.WorkloadListener;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Mono;

/**
 * The whole program, which does nothing by itself: its jobs run and its messages leave when the simulation says so.
 * It serves any number of months.
 */
final class SimulatedProgram implements AutoCloseable {

    /** These jobs follow files, settings and outside services, none of which change here. */
    private static final Pattern IDLE_JOBS = Pattern.compile(
            "org\\.bandeng\\.(community\\.settings|publishing|conversation\\.correction|wechat|media|api|inbox)\\..*");

    final TestProgram program;
    final SimulatedClock clock;
    final SimulatedWeChat weChat;
    final JdbcTemplate database;
    final Map<Person, Long> staffIds = new EnumMap<>(Person.class);
    final EntryPoints entryPoints;
    private final SingleConnectionDataSource connection;
    private final List<Mono<?>> jobs;
    private final DatabaseSnapshot firstMorning;

    /** Not annotated, so that component scanning skips it. */
    static class Parts {

        @Bean
        @Primary
        SimulatedClock simulatedClock() {
            return new SimulatedClock();
        }

        @Bean
        DueJobs dueJobs(ApplicationContext context) {
            return new DueJobs(context);
        }
    }

    record DueJobs(ApplicationContext context) {

        /** Returns them in a fixed order. Each subscription is one run. */
        List<Mono<?>> find() {
            List<Mono<?>> found = new ArrayList<>();
            for (Object bean : new TreeMap<>(context.getBeansOfType(Object.class, false, false)).values()) {
                Class<?> type = ClassUtils.getUserClass(bean);
                if (type.getName().startsWith("org.bandeng")
                        && !IDLE_JOBS.matcher(type.getName()).matches()) {
                    Stream.of(type.getDeclaredMethods())
                            .filter(method -> method.isAnnotationPresent(DueJob.class))
                            .sorted(Comparator.comparing(Method::getName))
                            .forEach(method -> {
                                ReflectionUtils.makeAccessible(method);
                                found.add((Mono<?>) ReflectionUtils.invokeMethod(method, bean));
                            });
                }
            }
            return found;
        }
    }

    SimulatedProgram() throws Exception {
        program = TestProgram.start(
                PreparedData.directory(),
                List.of(Parts.class, SimulatedWeChat.Parts.class),
                "--bandeng.public-url=" + TestEnvironment.PUBLIC_URL,
                "--bandeng.dialogs.path=" + ShippedDialogs.copyInto(TestEnvironment.temporary()),
                "--bandeng.conversation.broadcast-from=00:00",
                "--bandeng.conversation.broadcast-until=23:59:59.999",
                "--bandeng.community.name=幸福里社区",
                "--bandeng.community.import=src/main/resources/community/demo.csv",
                "--bandeng.wechat.compatible=true",
                "--bandeng.job-interval=1d",
                "--bandeng.session.longest=36500d",
                "--bandeng.conversation.rate-limit=1000000",
                "--bandeng.api.rate-limit=1000000");
        program.bean(ThreadPoolTaskScheduler.class).stop();
        weChat = new SimulatedWeChat(program);
        clock = program.bean(SimulatedClock.class);
        jobs = program.bean(DueJobs.class).find();
        connection = new SingleConnectionDataSource(program.openDatabase(), true);
        database = new JdbcTemplate(connection);
        database.execute("set jit = off");
        addEstates();
        hireStaff();
        organise();
        entryPoints = new EntryPoints(program, staffIds.get(Person.VIEWER));
        firstMorning = new DatabaseSnapshot(program);
    }

    /** They have the building numbers of 幸福里, and come before and after it in the order of names. 安居苑 has no company. */
    private void addEstates() {
        String rows = SeveralEstates.HEADER
                + SeveralEstates.estate("安居苑", "", SeveralEstates.numbered(12, "号楼"))
                        .replace("安居苑物业", "")
                + SeveralEstates.estate("金水湾", "", SeveralEstates.numbered(12, "号楼"));
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile("estates.csv", rows)))
                .block();
    }

    private void hireStaff() {
        program.bean(DirectoryImportService.class)
                .importFiles(List.of(new DirectoryImportService.NamedFile("people.csv", Shift.peopleFile())))
                .block();
        for (Person person : Person.withRole(Person.Role.HANDLER, Person.Role.DISPATCHER, Person.Role.VIEWER)) {
            StaffMember.Role role = StaffMember.Role.valueOf(person.role.name());
            program.bean(StaffRepository.class)
                    .add(person.code(), person.fullName, role, "{noop}" + Staff.PASSWORD)
                    .block();
        }
        for (Person person : Person.values()) {
            database.queryForList("select id from staff where name = ?", Long.class, person.fullName)
                    .forEach(id -> staffIds.put(person, id));
        }
    }

    /** Gives every colleague an employer, and 金水湾 a community of its own. */
    private void organise() {
        OrganisationRepository organisations = program.bean(OrganisationRepository.class);
        Map<StaffId, OrganisationId> employers = new HashMap<>();
        staffIds.forEach((person, id) -> employers.put(
                new StaffId(id),
                Company.employing(person)
                        .map(company -> organisations.findOrAdd(company.office, Organisation.Kind.COMPANY))
                        .orElseGet(() -> organisations.findOrAdd(Company.OWN_COMMUNITY, Organisation.Kind.COMMUNITY))
                        .block()));
        organisations.saveEmployers(employers).block();
        PlaceId estate = new PlaceId(database.queryForObject("select id from place where name = '金水湾'", Long.class));
        organisations
                .findOrAdd(Company.OTHER_COMMUNITY, Organisation.Kind.COMMUNITY)
                .flatMap(community -> organisations.saveCommunities(Map.of(estate, community)))
                .block();
    }

    /** Returns to the first morning. Redis keeps its keys, which are harmless because each month has new openids. */
    void reset() {
        clock.set(SimulatedClock.START);
        firstMorning.restore();
        database.execute("vacuum ticket, ticket_event, message, delivery, resident, place, staff, job");
        program.bean(PlaceRepository.class).invalidateCache();
        program.bean(AreaRoleRepository.class).invalidateCache();
        program.bean(WorkloadListener.class).reload().block();
        weChat.reset(database);
    }

    void runJobs() {
        jobs.forEach(Mono::block);
    }

    /** Returns the time that this JVM and its PostgreSQL have used. */
    Duration processorTime() throws IOException {
        Path pidFile = Path.of(program.property("bandeng.data-dir"), "postgresql/data/postmaster.pid");
        ProcessHandle postgres = ProcessHandle.of(
                        Long.parseLong(Files.readAllLines(pidFile).get(0)))
                .orElseThrow();
        return Stream.concat(Stream.of(ProcessHandle.current()), postgres.descendants())
                .flatMap(process -> process.info().totalCpuDuration().stream())
                .reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() {
        connection.destroy();
        program.close();
    }
}
