package org.bandeng.outage;

import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bandeng.community.ResidentId;
import org.jspecify.annotations.Nullable;

/**
 * Decides who hears what of an outage, so that what each resident was last told of a utility is true for their home. Pure.
 *
 * @param others the other current outages of the same utility
 * @param elsewhere those who were to hear of it, but have given an address outside it and have not asked about it
 */
record OutageRule(OutageKnowledge own, List<OutageKnowledge> others, Set<ResidentId> elsewhere, Instant now) {

    /**
     * What some residents are told.
     *
     * @param lasting the outage that keeps their supply off although this one no longer does; null if there is none
     * @param atHome the other outages at their home
     * @param asked the other outages that they only know of
     */
    record Message(OutageNews news, @Nullable Outage lasting, List<Outage> atHome, List<Outage> asked) {}

    /** Returns the residents by the message that they get when staff or the clock bring this news. */
    Map<Message, List<ResidentId>> after(OutageNews event) {
        return own.residents()
                .flatMap(resident ->
                        newsFor(resident, event).stream().map(news -> Map.entry(message(resident, news), resident)))
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    /** Returns the residents who are to be reminded, by their message. */
    Map<Message, List<ResidentId>> reminding(OutageReminder reminder) {
        return own.affected().stream()
                .filter(resident -> own.isAnnouncedTo(resident)
                        && !own.isOnItsWayTo(resident)
                        && !own.hasHeardSince(resident, reminder.freshSince()))
                .collect(Collectors.groupingBy(resident -> message(resident, OutageNews.REMINDER)));
    }

    private Optional<OutageNews> newsFor(ResidentId resident, OutageNews event) {
        boolean outside = elsewhere.contains(resident);
        if (event == OutageNews.CHANGED && outside) {
            return Optional.of(OutageNews.EXCLUDED).filter(news -> own.isExpectedBy(resident));
        }
        return Optional.of(event).filter(news -> switch (news) {
            case ANNOUNCED -> own.affects(resident) && !own.isAnnouncedTo(resident);
            case CHANGED -> own.affects(resident) || own.mayHaveHeard(resident);
            case RESTORED, CANCELLED -> own.isExpectedBy(resident);
            // Nobody has confirmed the end, and the others know the planned time.
            case OVER -> own.hasAsked(resident) && own.isExpectedBy(resident);
            case ELSEWHERE -> outside && own.isExpectedBy(resident);
            case REMINDER, EXCLUDED, CONTINUES -> throw new IllegalArgumentException(news + " is no event");
        });
    }

    private Message message(ResidentId resident, OutageNews news) {
        // Whoever has moved gets the whole notice for their new home next.
        List<OutageKnowledge> known = others.stream()
                .filter(other -> other.affects(resident)
                        ? news != OutageNews.ELSEWHERE || other.isAnnouncedTo(resident)
                        : other.isExpectedBy(resident))
                .toList();
        Map<Boolean, List<Outage>> byHome = known.stream()
                .collect(Collectors.partitioningBy(
                        other -> other.affects(resident),
                        Collectors.mapping(OutageKnowledge::outage, Collectors.toList())));
        // Of somebody who has only asked we know no home, so any outage that they know of may be theirs.
        boolean onlyAsked = !own.affects(resident) && !elsewhere.contains(resident);
        Outage lasting = known.stream()
                .filter(other -> !news.confirms() && (other.affects(resident) || onlyAsked))
                .map(OutageKnowledge::outage)
                .filter(this::overlapsTheRest)
                .max(Comparator.comparing(other -> other.terms().endsAt()))
                .orElse(null);
        return new Message(news, lasting, byHome.getOrDefault(true, List.of()), byHome.getOrDefault(false, List.of()));
    }

    /** Returns whether another outage falls into the time that this one would still have lasted; after its end, that is now. */
    private boolean overlapsTheRest(Outage other) {
        Outage.Terms terms = own.outage().terms();
        return !other.terms().startsAt().isAfter(Collections.max(List.of(now, terms.endsAt())))
                && other.terms().endsAt().isAfter(Collections.max(List.of(now, terms.startsAt())));
    }
}
