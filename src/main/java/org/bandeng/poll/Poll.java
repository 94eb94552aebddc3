package org.bandeng.poll;

import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.bandeng.community.Area;
import org.bandeng.community.PlaceId;
import org.jspecify.annotations.Nullable;

/**
 * A question with options.
 *
 * @param placeId the first place of its {@link #area}; null: the whole community
 * @param furtherPlaceIds the other places
 * @param multiple whether each option is approved by itself
 * @param named whether the published list names the home of each ballot
 * @param electorate how many may answer; 0: not known
 * @param quorum how many percent of the electorate must answer; 0: the poll is not binding
 * @param majority how many percent of the ballots an option needs, see {@link Tally}
 */
public record Poll(
        long id,
        long topicId,
        @Nullable PlaceId placeId,
        List<Long> furtherPlaceIds,
        String question,
        List<String> options,
        boolean multiple,
        Audience audience,
        boolean named,
        int electorate,
        int quorum,
        int majority,
        Instant closesAt,
        boolean closed) {

    /** Who is asked. */
    public enum Audience {
        /** Each home answers once. */
        HOMES,
        /** Each person answers once. */
        RESIDENTS,
        /** As many random residents as the electorate says. */
        SAMPLE,
        /** Those at the meeting raise their hands. Nobody is notified. */
        MEETING
    }

    /** Returns the places whose residents are asked. */
    public Area area() {
        return Area.of(placeId, furtherPlaceIds);
    }

    public boolean binding() {
        return quorum > 0;
    }

    public boolean isOpen(Instant now) {
        return !closed && now.isBefore(closesAt);
    }
    /** The words of options; they count from 1. */
    public List<String> captions(List<Integer> numbers) {
        return numbers.stream().map(number -> options.get(number - 1)).toList();
    }
    /** Applies a vote to an earlier one. In a multiple choice a negative number rejects an option, and the rest stays. */
    List<Integer> apply(List<Integer> vote, List<Integer> earlier) {
        return IntStream.rangeClosed(1, options.size())
                .filter(option ->
                        vote.contains(option) || multiple && earlier.contains(option) && !vote.contains(-option))
                .limit(multiple ? options.size() : 1)
                .boxed()
                .toList();
    }
}
