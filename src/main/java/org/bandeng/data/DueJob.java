package org.bandeng.data;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.scheduling.annotation.Scheduled;

/**
 * Marks a parameterless method that processes due work. It runs every {@code bandeng.job-interval} on each instance. All such
 * methods share this interval, which determines the idle load.
 *
 * <p>Spring logs a failed run and runs the method again after the interval. It calls a reactive method only once and subscribes
 * again for each run, so the method must read the clock and the settings inside {@code defer}.
 */
@Scheduled(fixedDelayString = "${bandeng.job-interval}", initialDelayString = "${bandeng.job-interval}")
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface DueJob {}
