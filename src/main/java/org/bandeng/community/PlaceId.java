package org.bandeng.community;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The database id of a place. */
public record PlaceId(long value) {

    private static final Pattern SCENE = Pattern.compile("place-([0-9]{1,18})");

    /** Returns the scene value of the QR code at the place's door. WeChat allows at most 64 characters. */
    public String scene() {
        return "place-" + value;
    }

    /** Parses a QR code's scene value; empty if it does not denote a place. */
    public static Optional<PlaceId> ofScene(String scene) {
        Matcher named = SCENE.matcher(scene);
        return named.matches() ? Optional.of(new PlaceId(Long.parseLong(named.group(1)))) : Optional.empty();
    }
}
