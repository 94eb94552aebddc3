package org.bandeng.community;

import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The numbers by which a worker finds a car, a bay or a charger. Each is empty if unknown, and several are joined by 、.
 *
 * @param plate 宁A12345
 * @param bay B区23号
 * @param charger 3号桩
 */
public record ParkingDetails(String plate, String bay, String charger) {

    public static final ParkingDetails NONE = new ParkingDetails("", "", "");

    /** The most characters in a field, which is enough for four plates. */
    public static final int MAX_LENGTH = 40;

    private static final String SEPARATOR = "、";

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Returns the three values by their names, in the order in which they are shown. */
    public List<Map.Entry<String, String>> fields() {
        return List.of(Map.entry("plate", plate), Map.entry("bay", bay), Map.entry("charger", charger));
    }

    /** Returns the fields that have a value. */
    public List<Map.Entry<String, String>> known() {
        return fields().stream().filter(field -> !field.getValue().isEmpty()).toList();
    }

    /** Lists the known values, each worded by its notice {@code parking-NAME}. */
    public String describe(BinaryOperator<String> notice) {
        return known().stream()
                .map(field -> notice.apply("parking-" + field.getKey(), field.getValue()))
                .collect(Collectors.joining("，"));
    }

    /** Takes the values that were said later in place of these. */
    public ParkingDetails replacedBy(ParkingDetails later) {
        return new ParkingDetails(
                later.plate.isEmpty() ? plate : later.plate,
                later.bay.isEmpty() ? bay : later.bay,
                later.charger.isEmpty() ? charger : later.charger);
    }

    /** Adds further values. If a field gets too long, its oldest values go. */
    public ParkingDetails plus(ParkingDetails more) {
        return new ParkingDetails(
                join(Stream.of(plate, more.plate)),
                join(Stream.of(bay, more.bay)),
                join(Stream.of(charger, more.charger)));
    }

    /** Returns every single plate, bay and charger. */
    public List<String> values() {
        return known().stream()
                .flatMap(field -> Stream.of(field.getValue().split(SEPARATOR)))
                .toList();
    }

    public ParkingDetails without(List<String> values) {
        return map(field -> join(Stream.of(field.split(SEPARATOR)).filter(each -> !values.contains(each))));
    }

    public ParkingDetails map(UnaryOperator<String> change) {
        return new ParkingDetails(change.apply(plate), change.apply(bay), change.apply(charger));
    }

    /** Makes one field of several values, without repetitions. */
    public static String join(Stream<String> values) {
        String all = values.flatMap(each -> Stream.of(each.split(SEPARATOR)))
                .filter(each -> !each.isEmpty())
                .distinct()
                .collect(Collectors.joining(SEPARATOR));
        return all.length() <= MAX_LENGTH
                ? all
                : all.substring(all.indexOf(SEPARATOR, all.length() - MAX_LENGTH - 1) + 1);
    }
}
