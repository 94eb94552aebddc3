package org.bandeng.knowledge.reader;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.poi.hwpf.sprm.SprmBuffer;
import org.apache.poi.hwpf.sprm.TableSprmUncompressor;
import org.apache.poi.hwpf.usermodel.TableCellDescriptor;
import org.apache.poi.hwpf.usermodel.TableProperties;
import org.jsoup.nodes.Element;
import org.springframework.util.Assert;

/** Writes a table of a .doc file in the markup of .docx. Its rows have no common grid, so the cells' edges make one (MS-DOC, 2.4.3). */
final class DocTable {

    /** Edges that lie closer than this many twips are the same. */
    private static final int NEAR = 100;

    private static final short SHADING = (short) 0xd612;
    private static final short OLD_SHADING = (short) 0xd609;

    private record Cell(Element properties, int left, int right) {}

    private final Element table;
    private final List<Element> open = new ArrayList<>();
    private final Map<Element, List<Cell>> rows = new HashMap<>();
    private boolean inCell;

    DocTable(Element parent) {
        table = parent.appendElement("w:tbl");
    }

    /** Returns the cell that the next paragraph belongs to. */
    Element cell() {
        if (!inCell) {
            Element cell = table.appendElement("w:tc");
            cell.appendElement("w:tcPr");
            open.add(cell);
        }
        inCell = true;
        return open.get(open.size() - 1);
    }

    void endCell() {
        inCell = false;
    }

    /** Takes the modifiers of the paragraph that ends a row and describes it. */
    void endRow(SprmBuffer modifiers) {
        TableProperties layout = TableSprmUncompressor.uncompressTAP(modifiers);
        // Without the edges of each cell, a price might get another column's name.
        Assert.state(layout.getItcMac() >= open.size(), "A row has more cells than edges");
        Assert.noNullElements(layout.getRgtc(), "The library has read only a part of the row's layout");
        Element row = table.appendElement("w:tr");
        Element properties = row.appendElement("w:trPr");
        DocFormatting.set(properties, "w:tblHeader", layout.getFTableHeader());
        DocFormatting.set(properties, "w:trHeight", Math.abs(layout.getDyaRowHeight()))
                .attr("w:hRule", layout.getDyaRowHeight() < 0 ? "exact" : "atLeast");
        List<Element> shadings = DocFormatting.shadings(modifiers.toByteArray(), 2, SHADING, OLD_SHADING);
        List<Cell> cells = new ArrayList<>();
        for (int i = 0; i < open.size(); i++) {
            TableCellDescriptor cell = layout.getRgtc()[i];
            int right = layout.getRgdxaCenter()[i + 1];
            if (i > 0
                    && isMerged(cell)
                    && isMerged(layout.getRgtc()[i - 1])
                    && !open.get(i).hasText()) {
                Cell first = cells.remove(cells.size() - 1);
                cells.add(new Cell(first.properties, first.left, right));
                open.get(i).remove();
                continue;
            }
            Element own = open.get(i).appendTo(row).child(0);
            if (cell.isFVertMerge()) {
                DocFormatting.set(own, "w:vMerge", cell.isFVertRestart() ? "restart" : "continue");
            }
            if (i < shadings.size()) {
                own.appendChild(shadings.get(i));
            }
            cells.add(new Cell(own, layout.getRgdxaCenter()[i], right));
        }
        rows.put(properties, cells);
        open.clear();
        inCell = false;
    }

    private static boolean isMerged(TableCellDescriptor cell) {
        return cell.isFFirstMerged() || cell.isFMerged();
    }

    void end() {
        Assert.state(open.isEmpty(), "A row has no end");
        NavigableSet<Integer> edges = new TreeSet<>();
        rows.values().stream()
                .flatMap(List::stream)
                .flatMap(cell -> Stream.of(cell.left, cell.right))
                .sorted()
                .forEachOrdered(edge -> {
                    if (edges.isEmpty() || edge > edges.last() + NEAR) {
                        edges.add(edge);
                    }
                });
        rows.forEach((row, cells) -> {
            DocFormatting.set(
                    row,
                    "w:gridBefore",
                    cells.isEmpty() ? 0 : edges.headSet(cells.get(0).left, true).size() - 1);
            for (Cell cell : cells) {
                int span = edges.headSet(cell.right, true).size()
                        - edges.headSet(cell.left, true).size();
                DocFormatting.set(cell.properties, "w:gridSpan", span);
                cell.properties
                        .appendElement("w:tcW")
                        .attr("w:type", "dxa")
                        .attr("w:w", String.valueOf(cell.right - cell.left));
            }
        });
    }
}
