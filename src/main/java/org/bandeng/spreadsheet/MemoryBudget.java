package org.bandeng.spreadsheet;

import java.util.function.LongSupplier;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;

/**
 * The heap that the files of one upload may take. A file's size says little about it: 200 KB can hold three million cells. So
 * each reader estimates what it is about to keep, and the upload is refused before the heap is full.
 */
public final class MemoryBudget {

    /** Whoever decodes a picture or parses a document holds this lock, because the heap has room for only one of them. */
    public static final Object DECODING = new Object();

    /** A third of the heap of {@code bin/start}. The rest is for the running program and for writing the rows. */
    private static final long MAX_BYTES = 80_000_000;

    /** An upload below this is not worth the collection that measuring the heap takes. */
    private static final long SMALL_BYTES = 8_000_000;

    /** What stays free for the residents' messages and for writing the rows. */
    private static final long RESERVE_BYTES = 60_000_000;

    private final LongSupplier freeHeap;
    private long limit = MAX_BYTES;
    private boolean measured;
    private long taken;
    private long borrowed;

    public MemoryBudget() {
        this(MemoryBudget::measureFreeHeap);
    }

    /** Creates a budget that is smaller than the usual one. */
    public MemoryBudget(long maxBytes) {
        this();
        limit = Math.min(MAX_BYTES, maxBytes);
    }

    MemoryBudget(LongSupplier freeHeap) {
        this.freeHeap = freeHeap;
    }

    private static long measureFreeHeap() {
        Runtime runtime = Runtime.getRuntime();
        // A collection stops all threads. It cannot raise the budget if there is room for all of it anyway.
        if (unusedHeap(runtime) < MAX_BYTES + RESERVE_BYTES) {
            runtime.gc();
        }
        return unusedHeap(runtime);
    }

    private static long unusedHeap(Runtime runtime) {
        return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    }

    /**
     * Counts memory that stays in use until the upload has been read.
     *
     * @throws UnreadableSpreadsheetException if the budget is used up
     */
    public void take(long bytes) {
        taken += bytes;
        if (!measured && taken + borrowed > SMALL_BYTES) {
            // A large directory that is already stored leaves less room.
            measured = true;
            limit = Math.min(limit, Math.max(SMALL_BYTES, SMALL_BYTES + freeHeap.getAsLong() - RESERVE_BYTES));
        }
        if (taken + borrowed > limit) {
            throw new UnreadableSpreadsheetException(Reason.TOO_MUCH_CONTENT);
        }
    }

    /** Counts memory that a library needs only while it reads one file. */
    void borrow(long bytes) {
        borrowed += bytes;
        take(0);
    }

    void endFile() {
        borrowed = 0;
    }
}
