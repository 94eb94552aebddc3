package org.bandeng.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;

/** Milliseconds of processor time, by who used them. Needs Linux. */
record ProcessorTime(long java, long postgreSql, long redis, long senders) {

    private static final int MILLIS_PER_TICK = 10;

    /** Reads the times of a program, of the stores in its data directory, and of this process. */
    static ProcessorTime of(ProcessHandle program, Path data) throws IOException {
        return new ProcessorTime(
                sum(Stream.of(program)),
                ofServer(data.resolve("postgresql/data/postmaster.pid")),
                ofServer(data.resolve("redis/redis.pid")),
                sum(Stream.of(ProcessHandle.current())));
    }

    private static long ofServer(Path pidFile) throws IOException {
        long pid = Long.parseLong(Files.readAllLines(pidFile).get(0));
        ProcessHandle server = ProcessHandle.of(pid).orElseThrow();
        return sum(Stream.concat(Stream.of(server), server.children()));
    }

    /** Sums utime, stime, cutime and cstime of proc(5), so children that have ended still count. */
    private static long sum(Stream<ProcessHandle> processes) {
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
