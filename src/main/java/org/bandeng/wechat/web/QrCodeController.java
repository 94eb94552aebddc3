package org.bandeng.wechat.web;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import lombok.RequiredArgsConstructor;
import lombok.extern.slf4j.Slf4j;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.settings.OfficeSettings;
import org.bandeng.ui.QrPicture;
import org.bandeng.wechat.PlaceQrCodes;
import org.bandeng.wechat.WeChatAccount;
import org.bandeng.wechat.rights.AccountRight;
import org.bandeng.wechat.rights.AccountRights;
import org.bandeng.wechat.rights.DoorCode;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Creates and prints the QR codes of buildings and units. */
@Controller
@RequiredArgsConstructor
@Slf4j
class QrCodeController {

    private static final Set<String> SIZES = Set.of("a4", "a6");

    private final PlaceRepository places;
    private final PlaceQrCodes codes;
    private final OfficeSettings community;
    private final WeChatAccount weChat;
    private final AccountRights rights;

    /**
     * A compound with its codes.
     *
     * @param made how many of its places have one
     */
    record Compound(Place place, int made, int all, List<PlaceWithCode> coded) {}

    /**
     * A place and its QR code.
     *
     * @param code the encoded URL; empty if there is no code yet
     */
    record PlaceWithCode(Place place, String code) {

        public String typed() {
            return DoorCode.of(place.id());
        }
    }

    /**
     * A sheet to print.
     *
     * @param picture null if residents type the code instead
     */
    record Poster(Place place, @Nullable QrPicture picture) {

        public String typed() {
            return DoorCode.of(place.id());
        }
    }

    /** A town has too many doors for one page, so only those of one estate are listed. */
    @GetMapping("/inbox/qr")
    Mono<String> page(@RequestParam(defaultValue = "0") long estate, Model model) {
        return places.directory().zipWith(codes.all(), (directory, urls) -> {
            Map<PlaceId, List<Place>> doors = PlaceQrCodes.placesIn(directory).stream()
                    .collect(Collectors.groupingBy(
                            place -> directory.compoundOf(place).id()));
            List<Compound> compounds = directory.ofKind(Place.Kind.COMPOUND).stream()
                    .map(compound -> compound(compound, doors.getOrDefault(compound.id(), List.of()), urls))
                    .toList();
            model.addAttribute("estate", estate).addAttribute("several", directory.hasSeveralEstates());
            model.addAttribute("compounds", compounds);
            model.addAttribute(
                    "missing",
                    compounds.stream().mapToInt(each -> each.all - each.made).sum());
            model.addAttribute("sandbox", weChat.isSandbox());
            model.addAttribute("typed", !rights.allows(AccountRight.QR_CODES));
            return "inbox/qr";
        });
    }

    private static Compound compound(Place compound, List<Place> doors, Map<PlaceId, String> codes) {
        List<PlaceWithCode> coded = doors.stream()
                .map(place -> new PlaceWithCode(place, codes.getOrDefault(place.id(), "")))
                .toList();
        int made = (int) coded.stream().filter(each -> !each.code.isEmpty()).count();
        return new Compound(compound, made, coded.size(), coded);
    }

    @PostMapping("/inbox/qr")
    Mono<String> make() {
        return codes.createMissing().map(made -> "redirect:/inbox/qr?said=made").onErrorResume(problem -> {
            log.warn("Not all QR codes could be made", problem);
            return Mono.just("redirect:/inbox/qr?said=failed");
        });
    }

    /**
     * Shows printable posters.
     *
     * @param within the id of a compound, building or unit; 0 for all places
     * @param size a4 for one per page, a6 for four per page
     * @param account the name under which residents find the account, for a poster without a QR code
     */
    @GetMapping("/inbox/qr/posters")
    Mono<String> posters(
            @RequestParam(defaultValue = "0") long within,
            @RequestParam(defaultValue = "a4") String size,
            @RequestParam(defaultValue = "") String account,
            Model model) {
        boolean typed = !rights.allows(AccountRight.QR_CODES);
        return places.directory().zipWith(codes.all(), (directory, urls) -> {
            Place outer = directory.place(new PlaceId(within)).orElse(null);
            model.addAttribute(
                    "posters",
                    PlaceQrCodes.placesIn(directory).stream()
                            .filter(place -> outer == null || directory.isWithin(place, outer))
                            .filter(place -> typed || urls.containsKey(place.id()))
                            .map(place -> new Poster(
                                    place, typed ? null : QrPicture.of(String.valueOf(urls.get(place.id())))))
                            .toList());
            model.addAttribute("size", SIZES.contains(size) ? size : "a4");
            model.addAttribute("community", community.name());
            model.addAttribute("accountName", account.strip());
            return "inbox/posters";
        });
    }
}
