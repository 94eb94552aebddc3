package org.bandeng.reporting;

import java.util.List;
import java.util.Map;
import org.bandeng.community.Place;

/**
 * The statistics of a period, for the page of figures and for a report.
 *
 * @param total also has the figures about now
 * @param timeline the days, weeks, months or years of the period
 * @param categories the busiest first, as are the grids
 * @param buildings only those with new tickets
 */
record Figures(
        Group total,
        Group previous,
        List<Group> timeline,
        List<Group> categories,
        List<Group> grids,
        Map<Place, Group> buildings) {}
