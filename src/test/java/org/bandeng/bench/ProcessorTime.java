package org.bandeng.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Milliseconds of processor time, by who used them. Needs Linux. */
record ProcessorTime(long java, long postgreSql, long redis, long senders) {

    private static final int MILLIS_PER_TICK = 10;

    /** Sums utime, stime, cutime and cstime of proc(5), so children that have ended still count. */
    static long of(Stream<ProcessHandle> processes) {
        return processes.mapToLong(ProcessorTime::ticks).sum() * MILLIS_PER_TICK;
    }

    private static long ticks(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            return Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1), 11, 15)
                    .mapToLong(Long::parseLong)
                    .sum();
        } catch (IOException ended) {
            return 0;
        }
    }

    ProcessorTime since(ProcessorTime start) {
        return new ProcessorTime(
                java - start.java, postgreSql - start.postgreSql, redis - start.redis, senders - start.senders);
    }

    long ofProgram() {
        return java + postgreSql + redis;
    }

    String forEachOf(double messages) {
        return "%.2f ms each: Java %.2f, PostgreSQL %.2f, Redis %.2f (senders and WeChat %.2f)"
                .formatted(
                        ofProgram() / messages,
                        java / messages,
                        postgreSql / messages,
                        redis / messages,
                        senders / messages);
    }
}
