package org.bandeng.nlu;

import java.util.ArrayList;
import java.util.List;

/**
 * The names that one turn has masked. Each is one Unicode noncharacter while the message is understood, so that 桂花园 is no garden to
 * any model or word list. A masked text must be unmasked before it is stored or sent.
 */
public final class NameMask {

    private static final char FIRST = 0xFDD0;
    private static final int CAPACITY = 32;

    private final List<String> names = new ArrayList<>();

    public static boolean isMask(int sign) {
        return sign >= FIRST && sign < FIRST + CAPACITY;
    }

    /** Returns what stands for a name in this turn; the name itself once there are too many. */
    synchronized String of(String name) {
        if (!names.contains(name) && names.size() < CAPACITY) {
            names.add(name);
        }
        return names.contains(name) ? String.valueOf((char) (FIRST + names.indexOf(name))) : name;
    }

    public synchronized boolean isEmpty() {
        return names.isEmpty();
    }

    public synchronized String unmask(String text) {
        String whole = text;
        for (int i = 0; i < names.size(); i++) {
            whole = whole.replace(String.valueOf((char) (FIRST + i)), names.get(i));
        }
        return whole;
    }
}
