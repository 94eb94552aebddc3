package org.bandeng.ticket.routing;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.community.BusinessCalendar;
import org.bandeng.community.Place;
import org.bandeng.community.PlaceDirectory;
import org.bandeng.community.Trade;
import org.bandeng.nlu.FeeDispute;
import org.bandeng.nlu.question.EverydayQuestions;
import org.bandeng.ticket.Level;
import org.bandeng.ticket.routing.AssignmentPolicy.RoutingCriteria;
import org.jspecify.annotations.Nullable;

/**
 * The routing of questions and of disputed fees. It is not in {@code routing.yaml}, because it depends on the words and must hold for an office's edited
 * file too.
 */
public final class EnquiryRoutes {

    public static final String CATEGORY = "policy-question";

    private static final Set<String> ABOUT_NO_PLACE = Set.of(CATEGORY, RequestKind.COMPANY_CATEGORY, "praise", "other");

    private EnquiryRoutes() {}

    static boolean appliesTo(RoutingCriteria criteria) {
        return (criteria.category().equals(CATEGORY) || disputesFee(criteria)) && !criteria.countsElapsedTime();
    }

    private static boolean disputesFee(RoutingCriteria criteria) {
        return FeeDispute.isIn(criteria.category(), criteria.summary());
    }

    /** Returns the route to the property office, unless the office has chosen another level or a role. */
    static Optional<Routing.Route> toCompound(Optional<Routing.Route> written) {

        Routing.Limits limits = written.map(Routing.Route::limits).orElse(null);
        return !isOverruledBy(written)
                ? Optional.of(new Routing.Route(Set.of(), Set.of(), null, null, Level.COMPOUND, "", limits))
                : Optional.empty();
    }

    static boolean isQuestionForProperty(RoutingCriteria criteria) {
        return criteria.category().equals(CATEGORY) && isForProperty(criteria);
    }

    static boolean isOverruledBy(Optional<Routing.Route> written) {
        return written.filter(route ->
                        route.level() != Level.COMMUNITY || !route.role().isEmpty())
                .isPresent();
    }

    private static boolean isForProperty(RoutingCriteria criteria) {
        return criteria.kind().trades().contains(Trade.CASHIER)
                || (appliesTo(criteria)
                        && (disputesFee(criteria) || EverydayQuestions.isPropertyBusiness(criteria.summary())));
    }

    /** A question needs no place if one property office has all compounds. */
    static Optional<Place> assumedPlace(RoutingCriteria criteria, PlaceDirectory directory) {
        return isForProperty(criteria) && hasOneOffice(directory)
                ? compounds(directory).stream().findFirst()
                : Optional.empty();
    }

    /**
     * Returns the compound of a request that names no place: a question for the property office, or among several estates whatever goes to
     * the community. Staff with an area see no ticket without a place.
     */
    public static Optional<Place> compoundAsked(
            String category, String summary, @Nullable Place home, PlaceDirectory directory) {
        RoutingCriteria criteria = new RoutingCriteria(category, null, false, false, summary);
        return Optional.ofNullable(home)
                .filter(any ->
                        isForProperty(criteria) || (directory.hasSeveralEstates() && ABOUT_NO_PLACE.contains(category)))
                .map(directory::compoundOf)
                .or(() -> assumedPlace(criteria, directory).filter(any -> !directory.hasSeveralEstates()));
    }

    private static boolean hasOneOffice(PlaceDirectory directory) {
        return compounds(directory).stream().map(Place::office).distinct().count() == 1;
    }

    private static List<Place> compounds(PlaceDirectory directory) {
        return directory.ofKind(Place.Kind.COMPOUND);
    }

    /** Returns the hours of the week's longest day, for accepting and for answering. */
    static Routing.Limits workingDay(BusinessCalendar calendar) {
        Duration day = calendar.week().values().stream()
                .map(hours -> hours.stream()
                        .map(each -> Duration.between(each.from(), each.to()))
                        .reduce(Duration.ZERO, Duration::plus))
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return new Routing.Limits(day, day);
    }
}
