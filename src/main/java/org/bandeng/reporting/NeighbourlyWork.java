package org.bandeng.reporting;

import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.bandeng.activity.Activity;
import org.bandeng.activity.ActivityStatistics.Digest;
import org.bandeng.nlu.privacy.PersonalData;
import org.bandeng.reporting.Block.Caption;
import org.bandeng.reporting.Block.Cell;
import org.bandeng.reporting.Block.Paragraph;
import org.bandeng.reporting.Block.Table;
import org.bandeng.ticket.volunteer.VolunteerCounts;

/** The report's section on service days, collections, duty lists and volunteers. */
record NeighbourlyWork(List<Digest> activities, VolunteerCounts volunteers) {

    private static final int TITLE_WIDTH = 40;

    /** Returns its blocks; none if there is nothing to tell. */
    List<Block> blocks(ReportWording words, String period, ZoneId zone) {
        List<Block> blocks = new ArrayList<>();
        blocks.addAll(table(
                words,
                Activity.Kind.EVENT,
                List.of("day", "signed-up", "attended"),
                each -> Stream.of(words.time("day", each.startsAt().atZone(zone)), each.people(), each.attended())));
        blocks.addAll(table(
                words,
                Activity.Kind.COLLECTION,
                List.of("givers", "in", "out"),
                each -> Stream.of(each.people(), each.itemsIn(), each.itemsOut())));
        blocks.addAll(table(
                words,
                Activity.Kind.DUTY,
                List.of("members", "shifts", "vacant"),
                each -> Stream.of(each.people(), each.shifts(), each.vacant())));
        if (volunteers.listed() + volunteers.tasks() > 0) {
            blocks.add(new Caption(words.own("volunteers")));
            blocks.add(new Paragraph(volunteering(words, period)));
        }
        return blocks;
    }

    private List<Block> table(
            ReportWording words, Activity.Kind kind, List<String> columns, Function<Digest, Stream<Object>> cells) {
        List<List<Cell>> rows = activities.stream()
                .filter(each -> each.kind() == kind)
                .map(each -> Stream.concat(Stream.of(PersonalData.redact(each.title())), cells.apply(each))
                        .map(Cell::of)
                        .toList())
                .toList();
        List<String> header = Stream.concat(Stream.of("name"), columns.stream())
                .map(column -> words.own("activity." + column))
                .toList();
        List<Integer> widths = Stream.concat(
                        Stream.of(TITLE_WIDTH),
                        Collections.nCopies(columns.size(), (100 - TITLE_WIDTH) / columns.size()).stream())
                .toList();
        return rows.isEmpty()
                ? List.of()
                : List.of(new Caption(words.own("activity." + kind)), new Table(header, widths, rows));
    }

    private String volunteering(ReportWording words, String period) {
        List<String> sentences = new ArrayList<>(List.of(words.own("volunteers.listed", volunteers.listed())));
        if (volunteers.tasks() > 0) {
            sentences.add(words.own("volunteers.tasks", period, volunteers.helpers(), volunteers.tasks()));
        }
        if (volunteers.minutes() > 0) {
            sentences.add(words.own("volunteers.time", words.duration(Duration.ofMinutes(volunteers.minutes()))));
        }
        return words.sentences(sentences);
    }
}
