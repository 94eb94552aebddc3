package org.bandeng.spreadsheet;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** The cells of a row in one string. A cell takes 4 bytes besides its text, where a string of its own would take about 50. */
final class PackedCells extends AbstractList<String> implements RandomAccess {

    private final String text;
    private final int[] ends;

    private PackedCells(List<String> cells) {
        text = String.join("", cells);
        ends = new int[cells.size()];
        int end = 0;
        for (int column = 0; column < ends.length; column++) {
            end += cells.get(column).length();
            ends[column] = end;
        }
    }

    static PackedCells copyOf(List<String> cells) {
        return cells instanceof PackedCells packed ? packed : new PackedCells(cells);
    }

    @Override
    public String get(int column) {
        return text.substring(column == 0 ? 0 : ends[column - 1], ends[column]);
    }

    @Override
    public int size() {
        return ends.length;
    }
}
