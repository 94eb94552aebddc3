package org.bandeng.publishing;

import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.eclipse.jgit.diff.DiffAlgorithm;
import org.eclipse.jgit.diff.Edit;
import org.eclipse.jgit.diff.EditList;
import org.eclipse.jgit.diff.RawText;
import org.eclipse.jgit.diff.RawTextComparator;
import org.eclipse.jgit.diff.Sequence;
import org.eclipse.jgit.diff.SequenceComparator;
import org.eclipse.jgit.merge.MergeAlgorithm;
import org.eclipse.jgit.merge.MergeChunk;
import org.eclipse.jgit.merge.MergeResult;

/**
 * Merges line by line with JGit. Git takes changes to neighbouring lines for a conflict, but here each line is a sentence of its
 * own. So JGit gets every line between two spacer lines, which keep such changes apart.
 */
final class LineMerge extends DiffAlgorithm {

    /** A line that no YAML file contains. */
    private static final String SPACER = "\u0001\n";

    private static final int SPACED_LINES = 3;

    private final IdentityHashMap<Sequence, String> originals = new IdentityHashMap<>();

    private LineMerge() {}

    /** Returns the merged text; empty if both sides changed one line or added lines at one place. */
    static Optional<String> merge(String base, String office, String shipped) {
        LineMerge diff = new LineMerge();
        MergeResult<RawText> result = new MergeAlgorithm(diff)
                .merge(RawTextComparator.DEFAULT, diff.spaced(base), diff.spaced(office), diff.spaced(shipped));
        if (result.containsConflicts()) {
            return Optional.empty();
        }
        StringBuilder merged = new StringBuilder();
        for (MergeChunk chunk : result) {
            RawText source = result.getSequences().get(chunk.getSequenceIndex());
            merged.append(source.getString(chunk.getBegin(), chunk.getEnd(), false));
        }
        return Optional.of(merged.toString().replace(SPACER, ""));
    }

    private RawText spaced(String text) {
        RawText spaced = TextMerge.raw(
                text.lines().map(line -> SPACER + line + "\n" + SPACER).collect(Collectors.joining()));
        originals.put(spaced, text);
        return spaced;
    }

    /** Compares the texts without their spacers. A replacement leaves the outer spacers alone. */
    @Override
    public <S extends Sequence> EditList diff(SequenceComparator<? super S> comparator, S before, S after) {
        EditList edits = new EditList();
        for (Edit edit : TextMerge.difference(original(before), original(after))) {
            int margin = edit.getType() == Edit.Type.REPLACE ? 1 : 0;
            edits.add(new Edit(
                    edit.getBeginA() * SPACED_LINES + margin,
                    edit.getEndA() * SPACED_LINES - margin,
                    edit.getBeginB() * SPACED_LINES + margin,
                    edit.getEndB() * SPACED_LINES - margin));
        }
        return edits;
    }

    @Override
    public <S extends Sequence> EditList diffNonCommon(SequenceComparator<? super S> comparator, S before, S after) {
        return diff(comparator, before, after);
    }

    private String original(Sequence spaced) {
        return Objects.requireNonNull(originals.get(spaced));
    }
}
