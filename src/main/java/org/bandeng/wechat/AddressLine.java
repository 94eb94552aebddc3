package org.bandeng.wechat;

import org.bandeng.chinese.WrittenDoor;

/**
 * A text with an address in it, which must fit into a short field. The address gets its room first, then the label, and the other
 * words get what is left. Pure.
 */
record AddressLine(String label, String before, String address, String after) {

    private static final String CUT = "…";

    /** 12号楼3单元1502室 is never shortened for a label. */
    private static final int USUAL_DOOR = 12;

    /** A mark such as 登记住址： says that the address is a guess, so it is never cut. */
    private static final int LONGEST_MARK = 5;

    /** Returns the line in at most so many characters. */
    String within(int limit) {
        String mark = address.substring(0, first(address, LONGEST_MARK).indexOf('：') + 1);
        int least = Math.max(USUAL_DOOR, length(mark + numbersOf(address)));
        int room = Math.min(limit, Math.max(least, limit - length(label)));
        String place = mark + shortened(address.substring(mark.length()), room - length(mark));
        String start = cut(label, limit - length(place));
        start += cut(before, limit - length(start + place));
        return start + place + cut(after, limit - length(start + place));
    }

    /** Returns the building, unit and room as 3-2-501; empty if the address has none. */
    static String numbersOf(String address) {
        return WrittenDoor.in(address).map(WrittenDoor::numbers).orElse("");
    }

    /** Cuts what follows the door first, and then the start of the compound's name, whose end tells 东区 from 西区. */
    private static String shortened(String address, int limit) {
        if (length(address) <= limit) {
            return address;
        }
        WrittenDoor door = WrittenDoor.in(address).orElse(null);
        if (door == null) {
            return first(address, (limit - 1) / 2) + CUT + last(address, limit / 2);
        }
        String compound = door.compound();
        String rooms = length(door.door()) <= limit ? door.door() : last(door.numbers(), limit);
        int left = limit - length(rooms);
        if (length(compound) > left) {
            return (left < 2 ? "" : CUT + last(compound, left - 1)) + rooms;
        }
        return compound + rooms + cut(door.rest(), left - length(compound));
    }

    /** A text that must be cut loses whole clauses if it has several: 急：社区有要紧的消息 becomes 急：. */
    private static String cut(String text, int limit) {
        if (length(text) <= limit) {
            return text;
        }
        if (length(text.strip()) <= limit) {
            return text.strip();
        }
        String start = first(text, limit);
        int clause = Math.max(start.lastIndexOf('：'), start.lastIndexOf('，'));
        if (clause > 0) {
            return start.substring(0, clause + 1);
        }
        return limit < 2 ? "" : first(text, limit - 1) + CUT;
    }

    static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static String first(String text, int count) {
        return text.substring(0, text.offsetByCodePoints(0, Math.min(count, length(text))));
    }

    private static String last(String text, int count) {
        return text.substring(text.offsetByCodePoints(0, Math.max(0, length(text) - count)));
    }
}
