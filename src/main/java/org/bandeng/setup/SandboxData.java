package org.bandeng.setup;

import java.util.List;
import java.util.Map;

/**
 * What playing in the sandbox has left in the database, by id.
 *
 * @param simulated the residents of the simulated phones; all that they wrote or reported belongs to them
 * @param tickets how many tickets they have
 * @param proposals the topics that they have proposed, unless a real resident has taken part
 * @param entered what staff have entered, by table; empty once a real resident has come, because it may be real then
 * @param enteredCount how many tickets, topics, activities and recipients of visits that is
 */
public record SandboxData(
        List<Long> simulated,
        long tickets,
        List<Long> proposals,
        Map<String, List<Long>> entered,
        long enteredCount,
        Demo demo) {

    /**
     * The made-up community.
     *
     * @param places the compound first, and then all places in it; empty if there is no demo
     * @param staff the made-up people, unless a real person has linked their WeChat to one or one has a role elsewhere
     * @param confined the accounts that may see only demo places
     * @param adopted whether it has added places, a household register or real residents, so that it may be the office's own
     */
    public record Demo(String compound, List<Long> places, List<Long> staff, List<Long> confined, boolean adopted) {

        static final Demo NONE = new Demo("", List.of(), List.of(), List.of(), false);

        public boolean isPresent() {
            return !places.isEmpty();
        }
    }

    public boolean isPresent() {
        return !simulated.isEmpty() || demo.isPresent();
    }
}
