package org.bandeng.topic;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bandeng.community.Place;
import org.jspecify.annotations.Nullable;

/**
 * The forums of a community.
 *
 * @param all the smallest reach first
 * @param hot when the program itself proposes a topic
 * @param responsibilities 权责清单: who answers for what
 */
public record Forums(List<Forum> all, Hot hot, List<Responsibility> responsibilities) {

    /** A community without the file: neighbours deliberate in their compound, and nothing is proposed by itself. */
    public static final Forums DEFAULT = new Forums(
            List.of(new Forum("neighbours-council", "邻里议事会", Forum.Reach.COMPOUND, "社区", List.of())),
            new Hot(0, Duration.ofDays(60), "neighbours-council"),
            List.of());

    public Forums {
        all = List.copyOf(all);
        responsibilities = List.copyOf(responsibilities);
    }

    /**
     * 三件同诉即议: many reports of one problem are a matter to decide and not so many repairs.
     *
     * @param tickets from how many people on, whether they opened a ticket or joined one; 0: never
     * @param within how old the oldest of their tickets may be
     * @param forum which forum it is proposed to
     */
    public record Hot(int tickets, Duration within, String forum) {}

    public Optional<Forum> forum(String id) {
        return all.stream().filter(forum -> forum.id().equals(id)).findFirst();
    }

    /**
     * Who answers for something.
     *
     * @param subject what it is: 电梯
     * @param who one of the parties: 物业
     */
    public record Responsibility(String subject, String who) {}

    /** Returns who answers for the longest subject that the words name; empty if they name none. */
    public Optional<Responsibility> responsibleFor(String words) {
        return responsibilities.stream()
                .filter(each -> words.contains(each.subject()))
                .max(Comparator.comparingInt(each -> each.subject().length()));
    }

    /** The name of a forum. A closed topic has its label in place of an id. */
    public String nameOf(String id) {
        return forum(id).map(Forum::name).orElse(id);
    }

    /** The forum whose range is that place, else the widest. The place null is the whole community. */
    public Forum forPlace(@Nullable Place place) {
        return all.stream()
                .filter(forum -> place != null && forum.reach().isOf(place.kind()))
                .findFirst()
                .orElse(all.get(all.size() - 1));
    }
}
