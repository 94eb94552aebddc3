package org.bandeng.setup;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.AreaRoleRepository;
import org.bandeng.community.OrganisationStore;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.StaffContacts;
import org.bandeng.community.StaffId;
import org.bandeng.community.StaffRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.community.settings.StoredSettings;
import org.bandeng.data.ValidationException;
import org.bandeng.directory.editor.PlaceEditor;
import org.bandeng.media.MediaStore;
import org.bandeng.ops.backup.SafetyBackup;
import org.bandeng.wechat.PlaceQrCodes;
import org.bandeng.wechat.wecom.WeComApp;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.stereotype.Service;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Removes what the sandbox has left, so that it neither misleads nor gives access once the account is real. The office's own places,
 * people, accounts, documents and scripts stay.
 */
@Service
@RequiredArgsConstructor
@Slf4j
public class SandboxCleanup implements SmartInitializingSingleton {

    /** The openids of the sample month's people begin with this. */
    public static final String SAMPLE_OPEN_ID = SandboxDataRepository.SIMULATED + "SampleMonth";

    private static final Map<String, String> NO_SAMPLE = Map.of(
            OfficeSettings.SAMPLE_MONTH,
            "",
            SandboxDataRepository.SAMPLE_ACTIVITIES,
            "",
            SandboxDataRepository.SAMPLE_VISITS,
            "");
    private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(1);

    /** These tables only describe a place or a person. A row of any other is a record that needs them. */
    private static final Set<String> DESCRIBING = Set.of("place", "place_qr", "post", "staff_scope", "broadcast");

    /** The office in {@code demo.csv}. */
    private static final String DEMO_COMPANY = "幸福里物业服务中心";

    private final OrganisationStore organisations;
    private final SandboxDataRepository leftovers;
    private final CascadingDelete rows;
    private final SafetyBackup backup;
    private final StoredSettings settings;
    private final StaffRepository staff;
    private final StaffContacts contacts;
    private final PlaceRepository places;
    private final PlaceEditor placeEditor;
    private final AreaRoleRepository areaRoles;
    private final PlaceQrCodes doorCodes;
    private final MediaStore media;

    /**
     * What goes besides the simulated residents.
     *
     * @param demo the made-up places and people
     * @param entered the tickets, topics, activities and visits that staff have entered
     */
    public record Choice(boolean demo, boolean entered) {}

    /** An account may also come from the environment. Nobody has agreed to a deletion then, so this only cuts the links. */
    @Override
    public void afterSingletonsInstantiated() {
        if (!settings.isSandbox()) {
            unlink().then(leftovers.find())
                    .filter(SandboxData::isPresent)
                    .doOnNext(data ->
                            log.warn("The sandbox's places or tickets are still there. Delete them at /inbox/setup"))
                    .block(STARTUP_TIMEOUT);
        }
    }

    /** Staff would get their work on a phone that no longer exists, and the doors' codes would lead nowhere. */
    Mono<Void> unlink() {
        return staff.unlinkWeChat(SandboxDataRepository.SIMULATED)
                .then(contacts.removeWeComUsers(WeComApp.SIMULATED_USER))
                .then(doorCodes.deleteSimulated());
    }

    /** Saves a backup, and then deletes the data. */
    public Mono<Void> delete(SandboxData data, Choice choice) {
        return delete(data, choice, Map.of(), Mono.empty());
    }

    /** Also does some work and stores settings, in the transaction of the deletion. */
    Mono<Void> delete(SandboxData data, Choice choice, Map<String, String> values, Mono<Void> work) {
        Map<String, String> all = new HashMap<>(values);
        all.putAll(NO_SAMPLE);
        if (data.demo().isPresent()) {
            all.put(OfficeSettings.DEMO_SETTLED, "true");
        }
        Mono<Void> deletion = deleteResidents(data, choice).then(choice.demo ? deleteDemo(data.demo()) : Mono.empty());
        List<Long> residents =
                choice.entered ? data.entered().getOrDefault("resident", data.simulated()) : data.simulated();
        return (data.isPresent() ? backup.write("sandbox").then() : Mono.<Void>empty())
                .then(leftovers.mediaFiles(residents).collectList())
                .delayUntil(files -> settings.save(all, deletion.then(work)))
                .onErrorMap(DataIntegrityViolationException.class, SandboxCleanup::entangled)
                .doOnNext(files -> {
                    places.invalidateCache();
                    areaRoles.invalidateCache();
                })
                .flatMapIterable(files -> files)
                .concatMap(media::delete)
                .then();
    }

    /** Notes that an outage or another activity belongs to the sample month, so that it goes with it. */
    public Mono<Void> addSampleActivity(long id) {
        return addSample(SandboxDataRepository.SAMPLE_ACTIVITIES, id);
    }

    /** The same for somebody who is visited. */
    public Mono<Void> addSampleVisit(long recipient) {
        return addSample(SandboxDataRepository.SAMPLE_VISITS, recipient);
    }

    private Mono<Void> addSample(String name, long id) {
        return settings.save(Map.of(name, settings.get(name) + " " + id));
    }

    /** Deletes the sample month and nothing else. */
    public Mono<Void> deleteSample() {
        return leftovers
                .findSample()
                .flatMap(sample -> leftovers
                        .mediaFiles(sample.simulated())
                        .collectList()
                        .delayUntil(files -> settings.save(
                                NO_SAMPLE,
                                deleteCommunityLife(sample).then(rows.delete("resident", sample.simulated())))))
                .doOnNext(files -> areaRoles.invalidateCache())
                .flatMapIterable(files -> files)
                .concatMap(media::delete)
                .then();
    }

    private Mono<Void> deleteCommunityLife(SandboxData data) {
        return rows.delete("topic", data.proposals())
                .then(rows.delete("activity", leftovers.sampleIds(SandboxDataRepository.SAMPLE_ACTIVITIES)))
                .then(rows.delete("visit_recipient", leftovers.sampleIds(SandboxDataRepository.SAMPLE_VISITS)));
    }

    private static ValidationException entangled(DataIntegrityViolationException cause) {
        log.warn("The sandbox's data could not be deleted", cause);
        return new ValidationException("sandbox-entangled", "");
    }

    private Mono<Void> deleteResidents(SandboxData data, Choice choice) {
        return deleteCommunityLife(data)
                .thenMany(Flux.fromIterable(data.entered().entrySet()))
                // An invitation that waits for the morning must not reach the first real residents.
                .filter(table -> choice.entered || table.getKey().equals("broadcast"))
                .concatMap(table -> rows.delete(table.getKey(), table.getValue()))
                .then(rows.delete("resident", data.simulated()));
    }

    /**
     * A record that stays keeps its place and its people, who are then only taken out of use. An account without an area sees
     * everything, so one that loses its whole area is closed.
     */
    private Mono<Void> deleteDemo(SandboxData.Demo demo) {
        if (!demo.isPresent()) {
            return Mono.empty();
        }
        return Flux.fromIterable(demo.confined())
                .concatWith(Flux.fromIterable(demo.staff()))
                .concatMap(id -> staff.deactivate(new StaffId(id)))
                .then(retire(new PlaceId(demo.places().get(0))))
                .then(rows.unreferenced("place", demo.places(), DESCRIBING))
                .filter(unused -> unused.size() == demo.places().size())
                .flatMap(unused -> rows.delete("place", unused))
                .then(rows.unreferenced("staff", demo.staff(), DESCRIBING))
                .flatMap(unused -> rows.delete("staff", unused))
                .then(deleteDemoCompany(demo));
    }

    /** Its people and its tickets only lose their link to it. It stays if a place of the office's own has it. */
    private Mono<Void> deleteDemoCompany(SandboxData.Demo demo) {
        return organisations
                .detach(DEMO_COMPANY, demo.places())
                .flatMap(company -> rows.unreferenced("organisation", company, Set.of("staff", "ticket")))
                .flatMap(unused -> rows.delete("organisation", unused));
    }

    private Mono<Void> retire(PlaceId compound) {
        return places.loadUncached()
                .filter(directory ->
                        directory.place(compound).filter(directory::isRetired).isEmpty())
                .flatMap(directory -> placeEditor.retire(compound));
    }
}
