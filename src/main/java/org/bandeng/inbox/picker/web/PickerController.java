package org.bandeng.inbox.picker.web;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.chinese.Excerpt;
import org.bandeng.community.OrganisationRepository;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.PlaceId;
import org.bandeng.community.PlaceRepository;
import org.bandeng.community.ScopeRepository;
import org.bandeng.community.StaffMember;
import org.bandeng.community.StaffRepository;
import org.bandeng.inbox.picker.ColleagueService;
import org.bandeng.inbox.picker.Colleagues;
import org.bandeng.inbox.picker.PlaceSearch;
import org.bandeng.publishing.PublishedDialogs;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.annotation.AuthenticationPrincipal;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import reactor.core.publisher.Mono;

/** Answers the searches of the pickers in {@code ui/pickers.html}. A form still checks what is posted. */
@Controller
@RequiredArgsConstructor
class PickerController {
    /** A small office sees all its choices without typing, and a town all its estates. */
    private static final int MAX_OPTIONS = 50;

    private static final int MAX_TEXT = 100;

    private final PlaceRepository places;
    private final OrganisationRepository organisations;
    private final ScopeRepository scopes;
    private final StaffRepository staff;
    private final ColleagueService colleagues;
    private final PublishedDialogs dialogs;

    /** Whom a form can use. */
    enum Group {
        /** Also those who have left. */
        EVERYBODY,
        ACTIVE,
        REACHABLE,
        /** Also those who must be told by telephone. */
        ASSIGNABLE,
        WECHAT,
        WECOM,
        COORDINATORS,
        MANAGED;

        boolean has(StaffMember member, Colleagues known) {
            return switch (this) {
                case EVERYBODY, ACTIVE -> true;
                case REACHABLE -> member.isReachable();
                case ASSIGNABLE -> member.role() != StaffMember.Role.VIEWER || member.weChat() != null;
                case WECHAT -> member.weChat() != null;
                case WECOM -> member.weCom() != null;
                case COORDINATORS -> member.weChat() != null && member.role().isAtLeast(StaffMember.Role.DISPATCHER);
                case MANAGED -> known.manages(member);
            };
        }
    }

    @GetMapping("/inbox/places")
    Mono<String> places(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "") Set<Place.Kind> kinds,
            @RequestParam(defaultValue = "false") boolean several,
            @RequestParam(defaultValue = "0") long parent,
            @RequestParam(required = false) @Nullable String place,
            @RequestParam(required = false) @Nullable String scope,
            Model model) {
        // Earlier releases' pages send the text as place or scope, and put the answer into a datalist.
        String former = place == null || (place.isEmpty() && scope != null) ? scope : place;
        String typed = Excerpt.start(former == null ? text : former, MAX_TEXT);
        return Mono.zip(places.directory(), scopes.of(user.id()), organisations.current())
                .map(known -> {
                    PlaceSearch search = new PlaceSearch(known.getT1(), known.getT2(), typed);
                    Predicate<Place> offered = each -> (kinds.isEmpty() || kinds.contains(each.kind()))
                            && known.getT2().contains(each.id())
                            && (parent == 0 || new PlaceId(parent).equals(each.parent()));
                    List<Place> found = search.places(offered);
                    model.addAttribute("shorthands", several ? search.shorthands(known.getT3()) : List.of());
                    List<Place> listed = found.isEmpty() ? read(typed, known.getT1(), offered) : found;
                    return options(former == null ? "places" : "datalist", listed.stream(), listed.size(), model);
                });
    }

    /** Reads the text like a resident's message, which may have a room or a misspelt name. */
    private List<Place> read(String text, PlaceDirectory directory, Predicate<Place> offered) {
        return dialogs.release().placeIn(text, directory).places().stream()
                .filter(offered)
                .toList();
    }

    @GetMapping("/inbox/people")
    Mono<String> people(
            @AuthenticationPrincipal StaffUser user,
            @RequestParam(defaultValue = "") String text,
            @RequestParam(defaultValue = "ACTIVE") Group among,
            Model model) {
        model.addAttribute("among", among.name());
        return colleagues
                .seenBy(user)
                .flatMap(known -> (among == Group.EVERYBODY ? staff.all() : staff.findActive())
                        .filter(member -> among.has(member, known))
                        .collectList()
                        .map(members -> known.search(members, Excerpt.start(text, MAX_TEXT)))
                        .map(found -> options("people", found.stream().map(known::describe), found.size(), model)));
    }

    private static String options(String fragment, Stream<?> found, int count, Model model) {
        model.addAttribute("found", found.limit(MAX_OPTIONS).toList())
                .addAttribute("more", Math.max(0, count - MAX_OPTIONS));
        return "inbox/picker-options :: " + fragment;
    }
}
