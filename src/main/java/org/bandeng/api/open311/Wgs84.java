package org.bandeng.api.open311;

import org.bandeng.community.Position;

/**
 * Converts between WGS84, which other systems use, and GCJ-02, which WeChat and the directory use. In China they are several
 * hundred metres apart. The formulas are the commonly used approximation, which is good to a few metres.
 */
public final class Wgs84 {

    /** The semi-major axis in metres and the squared eccentricity of the Krasovsky ellipsoid. */
    private static final double AXIS = 6_378_245;

    private static final double ECCENTRICITY = 0.006_693_421_622_965_943;

    /** GCJ-02 has no closed inverse. Each round makes the error about a thousand times smaller. */
    private static final int ROUNDS = 3;

    private Wgs84() {}

    /** Returns the GCJ-02 position of a WGS84 position. */
    public static Position toGcj02(Position wgs84) {
        if (isOutsideChina(wgs84)) {
            return wgs84;
        }
        double x = wgs84.longitude() - 105;
        double y = wgs84.latitude() - 35;
        double latitude = Math.toRadians(wgs84.latitude());
        double curvature = 1 - ECCENTRICITY * Math.pow(Math.sin(latitude), 2);
        double parallelRadius = AXIS / Math.sqrt(curvature) * Math.cos(latitude);
        double meridianRadius = AXIS * (1 - ECCENTRICITY) / Math.pow(curvature, 1.5);
        return new Position(
                wgs84.longitude() + Math.toDegrees(metresEast(x, y) / parallelRadius),
                wgs84.latitude() + Math.toDegrees(metresNorth(x, y) / meridianRadius));
    }

    /** Returns the WGS84 position of a GCJ-02 position, to six decimals. */
    public static Position fromGcj02(Position gcj02) {
        Position guess = gcj02;
        for (int i = 0; i < ROUNDS; i++) {
            Position shifted = toGcj02(guess);
            guess = new Position(
                    guess.longitude() + gcj02.longitude() - shifted.longitude(),
                    guess.latitude() + gcj02.latitude() - shifted.latitude());
        }
        return new Position(Math.round(guess.longitude() * 1e6) / 1e6, Math.round(guess.latitude() * 1e6) / 1e6);
    }

    private static boolean isOutsideChina(Position point) {
        return point.longitude() < 72.004
                || point.longitude() > 137.8347
                || point.latitude() < 0.8293
                || point.latitude() > 55.8271;
    }

    private static double metresEast(double x, double y) {
        return 300
                + x
                + 2 * y
                + 0.1 * x * x
                + 0.1 * x * y
                + 0.1 * Math.sqrt(Math.abs(x))
                + wave(20, 6 * x)
                + wave(20, 2 * x)
                + wave(20, x)
                + wave(40, x / 3)
                + wave(150, x / 12)
                + wave(300, x / 30);
    }

    private static double metresNorth(double x, double y) {
        return -100
                + 2 * x
                + 3 * y
                + 0.2 * y * y
                + 0.1 * x * y
                + 0.2 * Math.sqrt(Math.abs(x))
                + wave(20, 6 * x)
                + wave(20, 2 * x)
                + wave(20, y)
                + wave(40, y / 3)
                + wave(160, y / 12)
                + wave(320, y / 30);
    }

    private static double wave(double amplitude, double phase) {
        return amplitude * Math.sin(phase * Math.PI) * 2 / 3;
    }
}
