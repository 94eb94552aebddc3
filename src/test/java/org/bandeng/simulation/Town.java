package org.bandeng.simulation;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.bandeng.community.LinkCodes;
import org.bandeng.community.StaffId;
import org.jspecify.annotations.Nullable;

/** The people of one month, and their ways into the program. */
final class Town {

    /** The simulation knows the holidays only until then. */
    private static final LocalDateTime LAST_DAY = SimulatedClock.START.plusDays(55);

    private final SimulatedProgram simulated;
    private final Map<Person, Handset> phones = new EnumMap<>(Person.class);
    private final Map<Person, Long> residentIds = new EnumMap<>(Person.class);
    private final Set<Person> gone = new HashSet<>();
    private final Map<Person, LocalDateTime> awayUntil = new EnumMap<>(Person.class);
    private final Map<String, String> buildings = new HashMap<>(Map.of("3", "3号楼", "5", "5号楼"));
    private final Records records;
    private final List<Turn> turns = new ArrayList<>();
    private final List<String> serverErrors = new ArrayList<>();
    private Callable<String> lastPage = () -> "";

    /** A message in the chat, or a call of the API or a page, with its immediate answer. */
    record Turn(Person person, String words, String answer) {}

    Town(SimulatedProgram simulated) {
        this.simulated = simulated;
        simulated.reset();
        for (Person person : EnumSet.complementOf(EnumSet.of(Person.AUDITOR))) {
            Handset phone = simulated.weChat.newHandset();
            phones.put(person, phone);
            if (person.role == Person.Role.RESIDENT) {
                phone.follows();
            } else {
                phone.says("绑定 "
                        + bean(LinkCodes.class)
                                .issue(new StaffId(staffId(person)))
                                .block());
            }
            residentIds.put(
                    person,
                    simulated.database.queryForObject(
                            "select id from resident where open_id = ?", Long.class, phone.openId()));
        }
        deliver();
        records = new Records(simulated, residentIds);
    }

    <T> T bean(Class<T> type) {
        return simulated.program.bean(type);
    }

    Records records() {
        return records;
    }

    LocalDateTime now() {
        return simulated.clock.now();
    }

    long residentId(Person person) {
        return residentIds.get(person);
    }

    long staffId(Person person) {
        return simulated.staffIds.get(person);
    }

    /** Returns whether a resident has unfollowed or a colleague has left. */
    boolean isGone(@Nullable Person person) {
        return gone.contains(person);
    }

    void grantsLeave(Person person, LocalDateTime until) {
        awayUntil.put(person, until);
    }

    boolean isAway(@Nullable Person person, LocalDateTime time) {
        return time.isBefore(awayUntil.getOrDefault(person, time));
    }

    /** Returns those whose job a ticket is, and who work at a time. */
    Stream<Person> onDutyFor(TicketState ticket, LocalDateTime time) {
        return Shift.fitting(ticket)
                .filter(shift -> shift.covers(time))
                .map(Shift::person)
                .filter(person -> !isGone(person) && !isAway(person, time));
    }

    /** Returns whether anybody could work on a ticket at a time. */
    boolean isStaffed(TicketState ticket, LocalDateTime time) {
        return OfficeHours.isOpen(time) || onDutyFor(ticket, time).findAny().isPresent();
    }

    SimulatedWeChat weChat() {
        return simulated.weChat;
    }

    /** Lets WeChat take what is due, and returns what each phone has received since the last call. */
    Map<Person, List<Arrival>> deliver() {
        simulated.weChat.deliver();
        Map<Person, List<Arrival>> arrived = new EnumMap<>(Person.class);
        phones.forEach((person, phone) -> arrived.put(person, phone.read()));
        return arrived;
    }

    /** Takes a choice that has reached a person: by a tap, or else by its number. Returns the answer; empty if there is no such choice. */
    Optional<String> chooses(Person person, TicketState ticket, String start, String caption) {
        Handset phone = phones.get(person);
        return phone.offeredChoice(ticket, start)
                .map(choice -> noted(person, caption, phone.taps(choice, caption)))
                .or(() -> phone.numberOf(ticket, caption).map(number -> says(person, number)));
    }

    void loses(Person person) {
        gone.add(person);
    }

    /** Returns the present name of the building that had this number on the first day. */
    String building(String number) {
        return buildings.get(number);
    }

    void renames(String number, String name) {
        buildings.put(number, name);
    }

    /** A job may make more work due, as the end of a hold does for a ticket that is late by then. */
    boolean passes(Duration time) {
        if (now().plus(time).isAfter(LAST_DAY)) {
            return false;
        }
        simulated.clock.set(now().plus(time));
        simulated.weChat.endBlocks();
        simulated.runJobs();
        if (records.hasDueTickets()) {
            simulated.runJobs();
        }
        return true;
    }

    String says(Person person, String words) {
        return noted(person, words, phones.get(person).says(words));
    }

    void unfollows(Person person) {
        phones.get(person).unfollows();
        loses(person);
    }

    private String noted(Person person, String words, String answer) {
        turns.add(new Turn(person, words, answer));
        return answer;
    }

    /** Sends a form, as the administrator if there is no person. Returns false if it is refused. */
    boolean submits(@Nullable Person person, String path, String... fields) throws Exception {
        HttpResponse<String> answer = checked(simulated.entryPoints.submit(person, path, fields));
        Optional<String> next = answer.headers().firstValue("location");
        lastPage = () -> next.isEmpty() ? answer.body() : opens(person, next.get());
        return next.filter(location -> !location.contains("problem=")).isPresent();
    }

    String opens(@Nullable Person person, String path) throws Exception {
        return checked(simulated.entryPoints.open(person, path)).body();
    }

    /** Loads the page to which this step's form has led; empty if it had none. */
    String lastPage() throws Exception {
        return lastPage.call();
    }

    boolean callsApi(String path, Map<String, Object> body) throws Exception {
        return checked(simulated.entryPoints.callApi(path, body)).statusCode() < 300;
    }

    boolean viewerReads(String path) throws Exception {
        HttpResponse<String> answer = checked(simulated.entryPoints.readApiAsViewer(path));
        noted(Person.VIEWER, path, answer.body());
        return answer.statusCode() == 200;
    }

    boolean reads(Person person, String path) throws Exception {
        HttpResponse<String> answer = checked(simulated.entryPoints.open(person, path));
        noted(person, path, answer.body());
        return answer.statusCode() == 200;
    }

    private HttpResponse<String> checked(HttpResponse<String> answer) {
        if (answer.statusCode() >= 500) {
            serverErrors.add(answer.uri().getPath() + " answers " + answer.statusCode());
        }
        return answer;
    }

    void beginStep() {
        turns.clear();
        serverErrors.clear();
        lastPage = () -> "";
    }

    List<Turn> turns() {
        return List.copyOf(turns);
    }

    List<String> serverErrors() {
        return List.copyOf(serverErrors);
    }
}
