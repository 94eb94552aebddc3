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
 */
@Scheduled(fixedDelayString = "${bandeng.job-interval}", initialDelayString = "${bandeng.job-interval}")
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface DueJob {}
