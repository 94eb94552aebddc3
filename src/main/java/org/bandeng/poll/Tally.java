package org.bandeng.poll;

import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The count of a poll. Anybody can repeat it from the published ballots. Pure.
 *
 * <p>51 percent means more than half and 67 means two thirds, the shares of Article 278 of the Civil Code (民法典).
 */
public record Tally(Poll poll, List<Ballot> ballots) {

    /**
     * One answer.
     *
     * @param options those that it approves; none: an abstention
     * @param origin the home in a named poll, the building in a survey, else empty
     */
    public record Ballot(List<Integer> options, Source source, String origin) {}
    /** How an answer came in. */
    public enum Source {
        CHAT,
        PAPER,
        HAND
    }
    /** How many ballots approve an option; options count from 1. */
    public long votes(int option) {
        return ballots.stream()
                .filter(ballot -> ballot.options.contains(option))
                .count();
    }

    public boolean quorate() {
        return !ballots.isEmpty() && reaches(ballots.size(), poll.electorate(), poll.quorum());
    }
    /** The options that have won. A single choice has no winner in a tie; in a survey the most votes are enough. */
    public List<Integer> passed() {
        return options()
                .filter(option -> quorate() && votes(option) > 0)
                .filter(option ->
                        !poll.binding() && !poll.multiple() || reaches(votes(option), ballots.size(), poll.majority()))
                .filter(option ->
                        poll.multiple() || options().allMatch(other -> other == option || votes(other) < votes(option)))
                .boxed()
                .toList();
    }
    /** Whether the first option has won; of a multiple choice, every option. */
    public boolean approved() {
        return poll.multiple() ? passed().size() == poll.options().size() : passed().contains(1);
    }

    /**
     * Whether the counts may be shown. Those of a binding poll would sway the remaining voters. Those of a secret poll would rise
     * by one just after somebody was seen to vote.
     */
    public boolean published() {
        return poll.closed() || (!poll.binding() && poll.named());
    }

    /** Returns the ballots whose counts may be shown; null if there are none. Raised hands are no secret. */
    public @Nullable Tally shown() {
        if (published()) {
            return this;
        }
        List<Ballot> hands =
                ballots.stream().filter(ballot -> ballot.source == Source.HAND).toList();
        return poll.binding() || hands.isEmpty() ? null : new Tally(poll, hands);
    }

    /** Returns the rows of a closed survey's table by building. */
    public List<BuildingRow> byBuilding() {
        boolean listed =
                poll.closed() && !poll.named() && ballots.stream().anyMatch(ballot -> !ballot.origin.isEmpty());
        return listed ? BuildingRow.pooled(this) : List.of();
    }

    /** Each option with its votes. */
    public List<String> lines() {
        return options()
                .mapToObj(option -> poll.options().get(option - 1) + "：" + votes(option))
                .toList();
    }

    private IntStream options() {
        return IntStream.rangeClosed(1, poll.options().size());
    }

    private static boolean reaches(long part, long whole, int percent) {
        return switch (percent) {
            case 51 -> part * 2 > whole;
            case 67 -> part * 3 >= whole * 2;
            default -> part * 100 >= whole * percent;
        };
    }
}
