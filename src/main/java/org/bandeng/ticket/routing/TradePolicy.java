package org.bandeng.ticket.routing;

import static org.bandeng.community.Trade.CASHIER;
import static org.bandeng.community.Trade.ELECTRICIAN;
import static org.bandeng.community.Trade.FIRE_WARDEN;
import static org.bandeng.community.Trade.GRID_WORKER;
import static org.bandeng.community.Trade.GUARD;
import static org.bandeng.community.Trade.MANAGER;
import static org.bandeng.community.Trade.PLUMBER;
import static org.bandeng.community.Trade.RECEPTION;
import static org.bandeng.community.Trade.REPAIRER;
import static org.bandeng.community.Trade.SOCIAL_WORKER;
import static org.bandeng.community.Trade.STEWARD;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bandeng.community.RoleAssignments;
import org.bandeng.community.Trade;
import org.bandeng.ticket.Level;

/**
 * Decides which titles are asked for a kind of request. A result lists groups of equals, in the order in which they are asked.
 *
 * @param held whether anybody has a title at the place in question
 */
record TradePolicy(Routing routing, RoleAssignments roles, Predicate<String> held) {

    /** The roles of the packaged rules. Any other is the office's own decision, and comes before the usual trades. */
    private static final Map<Level, String> PACKAGED = Map.of(Level.BUILDING, "红管家", Level.COMPOUND, "物业维修");

    /** Who finds somebody for a job whose trade the office lacks. Desk staff get no field work. */
    private static final List<Trade> ORGANIZERS = List.of(STEWARD, MANAGER, GRID_WORKER, SOCIAL_WORKER);

    private static final List<Trade> RESPONDERS = List.of(REPAIRER, ELECTRICIAN, PLUMBER, GUARD, FIRE_WARDEN, MANAGER);

    private static final Set<Trade> OF_COMMUNITY = Set.of(GRID_WORKER, SOCIAL_WORKER, Trade.MEDIATOR);

    /** A report to the community may be about the property company or its customers, so its people get only kinds that name its manager. */
    private static final Pattern OF_PROPERTY_COMPANY = Pattern.compile("物业|物管|管家|客服|装修|装管");

    /** Whether the role at a level is the packaged one, which leaves the choice to the usual trades. */
    static boolean isPackaged(Level level, String role) {
        return role.equals(PACKAGED.getOrDefault(level, ""));
    }

    /** Creates the policy for the community as a whole. */
    static TradePolicy anywhere(Routing routing, RoleAssignments roles) {
        return new TradePolicy(routing, roles, title -> !roles.holdersOf(title).isEmpty());
    }

    /** Returns the titles that are asked first unless the office chooses others; empty if the dispatchers get the request. */
    List<String> usualFor(RequestKind kind) {
        String category = RequestKind.categoryOf(kind.id());
        Optional<Routing.Route> rule = routing.route(category, List.of(), category.equals("emergency"), true);
        if (kind.equals(RequestKind.PROPERTY_ENQUIRY)
                && !EnquiryRoutes.isOverruledBy(rule)
                && !forEnquiry().isEmpty()) {
            return forEnquiry().get(0);
        }
        return rule.stream()
                .flatMap(route -> Stream.concat(
                        usual(kind, route.level(), route.role()).stream(),
                        route.level() == Level.BUILDING ? usual(kind, Level.COMPOUND, "").stream() : Stream.empty()))
                .findFirst()
                .orElse(List.of());
    }

    /** Returns the titles at a level. The role is that of the matching rule, and may be empty. */
    List<List<String>> usual(RequestKind kind, Level level, String roleOfRule) {
        String role = roleOfRule.isEmpty() ? routing.settingsOf(level).role() : roleOfRule;
        List<List<String>> named = held.test(role) ? List.of(List.of(role)) : List.of();
        boolean packaged = isPackaged(level, role);
        if (!named.isEmpty() && !(packaged && roleOfRule.isEmpty())) {
            return named;
        }
        if (!packaged && !Trade.of(role).contains(REPAIRER)) {
            return titlesOf(List.copyOf(Trade.of(role)));
        }
        // A complaint about a company's people goes to their manager only if nobody stands above the company.
        boolean accused = kind.isAboutStaff() && !roles.organisations().isRunByCompany();
        List<List<String>> skilled = kind.level() == level && !accused ? titlesOf(kind.trades()) : List.of();
        return switch (level) {
            case BUILDING -> join(join(named, skilled), titlesOf(List.of(STEWARD, GRID_WORKER)));
            case COMPOUND -> skilled.isEmpty() ? substitutes(named) : skilled;
            case COMMUNITY, STREET -> kind.trades().contains(MANAGER) ? skilled : withoutPropertyCompany(skilled);
        };
    }

    private static List<List<String>> withoutPropertyCompany(List<List<String>> groups) {
        return groups.stream()
                .map(group -> group.stream()
                        .filter(OF_PROPERTY_COMPANY.asPredicate().negate())
                        .toList())
                .filter(group -> !group.isEmpty())
                .toList();
    }

    /** Returns the office's choice in the grid; empty if it made none, or if none of the chosen serves the place. */
    Optional<List<List<String>>> chosenFor(RequestKind kind) {
        return routing.chosenFor(kind.id())
                .filter(chosen -> chosen.isEmpty() || chosen.stream().anyMatch(held))
                .map(chosen -> List.of(chosen));
    }

    private List<List<String>> substitutes(List<List<String>> named) {
        return named.isEmpty() ? titlesOf(ORGANIZERS) : named;
    }

    /** Returns the level of the office that has a title, the property company or the community; empty if it may be either's, as an inspector's is. */
    Optional<Level> levelOf(String title) {
        Set<Trade> trades = Trade.of(title);
        if (title.equals(routing.settingsOf(Level.COMMUNITY).role())
                || trades.stream().anyMatch(OF_COMMUNITY::contains)) {
            return Optional.of(Level.COMMUNITY);
        }
        boolean ofCompany = title.equals(routing.settingsOf(Level.COMPOUND).role())
                || (!title.contains("社区") && trades.stream().anyMatch(trade -> trade != Trade.INSPECTOR));
        return ofCompany ? Optional.of(Level.COMPOUND) : Optional.empty();
    }

    /** Returns who at a company answers for a bill, or for a complaint that the community has handed over. */
    List<List<String>> forCompany(RequestKind kind, String roleOfRule) {
        if (held.test(roleOfRule)) {
            return List.of(List.of(roleOfRule));
        }
        return kind.isWrongBill()
                ? chosenFor(kind).orElseGet(() -> titlesOf(kind.trades()))
                : titlesOf(List.of(MANAGER));
    }

    /** Returns who answers a question to the property office. */
    List<List<String>> forEnquiry() {
        return titlesOf(List.of(RECEPTION, CASHIER, STEWARD, MANAGER));
    }

    /** What cannot wait goes to another trade while its own is off duty. */
    List<List<String>> withResponders(List<List<String>> first) {
        return first.isEmpty() && routing.settingsOf(Level.COMPOUND).role().isEmpty()
                ? first
                : join(first, titlesOf(RESPONDERS));
    }

    /** A trade's workers come before its superiors. The head of all repairs comes last, unless the job is a general repair. */
    private List<List<String>> titlesOf(List<Trade> trades) {
        List<List<String>> groups = new ArrayList<>();
        List<String> last = new ArrayList<>();
        for (Trade trade : trades) {
            List<String> titles = roles.titlesOf(trade).stream().filter(held).toList();
            List<String> superiors = titles.stream().filter(Trade::isSuperior).toList();
            groups.add(
                    titles.stream().filter(title -> !superiors.contains(title)).toList());
            if (trade == REPAIRER && trades.get(0) != REPAIRER) {
                last.addAll(superiors);
            } else {
                groups.add(superiors);
            }
        }
        return join(groups, List.of(last));
    }

    private static List<List<String>> join(List<List<String>> first, List<List<String>> then) {
        return Stream.concat(first.stream(), then.stream())
                .filter(group -> !group.isEmpty())
                .toList();
    }
}
