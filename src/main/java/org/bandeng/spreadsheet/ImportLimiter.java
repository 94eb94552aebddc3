package org.bandeng.spreadsheet;

import java.util.concurrent.Semaphore;
import org.bandeng.spreadsheet.UnreadableSpreadsheetException.Reason;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Lets this instance preview or import one upload at a time, because the heap has room for one {@link MemoryBudget}. */
@Component
public class ImportLimiter {

    private final Semaphore free = new Semaphore(1);

    /**
     * Runs the work, or fails at once with an {@link UnreadableSpreadsheetException}. The work goes on if its client leaves: a
     * file that is being read cannot be stopped, and keeps its memory.
     */
    public <T> Mono<T> run(Mono<T> work) {
        return Mono.using(this::acquire, permit -> work, Semaphore::release).cache();
    }

    /** Returns whether an upload holds its share of the heap now. */
    public boolean isBusy() {
        return free.availablePermits() == 0;
    }

    private Semaphore acquire() {
        if (!free.tryAcquire()) {
            throw new UnreadableSpreadsheetException(Reason.BUSY);
        }
        return free;
    }
}
