package org.bandeng.ops;

import org.springframework.util.unit.DataSize;

/** The room on a disk. Both sizes are 0 if the disk cannot be read. */
public record DiskSpace(DataSize free, DataSize total) {

    /** A tenth of a large disk lasts for years. The alert {@code BandengDiskIsNearlyFull} has the same limits. */
    private static final DataSize ALWAYS_ENOUGH = DataSize.ofGigabytes(5);

    public boolean isLow() {
        return free.toBytes() < Math.min(total.toBytes() / 10, ALWAYS_ENOUGH.toBytes());
    }
}
