package org.bandeng.data;

import java.util.Map;
import java.util.function.LongFunction;
import reactor.core.publisher.Mono;

/** Runs the jobs that a feature gave to {@link JobScheduler}. */
public interface JobHandler {

    /** Returns the work for each job name. It gets the id of the job's subject and runs in a transaction. */
    Map<String, LongFunction<Mono<Void>>> jobs();
}
