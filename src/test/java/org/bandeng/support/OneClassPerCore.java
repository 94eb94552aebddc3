package org.bandeng.support;

import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfiguration;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfigurationStrategy;

/** Runs one test class for each core, as far as the heap allows. JUnit's own strategy for that has no upper limit. */
public final class OneClassPerCore implements ParallelExecutionConfigurationStrategy, ParallelExecutionConfiguration {

    /** Each running class may keep several programs to itself. */
    private static final double HEAP_BYTES_PER_CLASS = 1 << 30;

    @Override
    public ParallelExecutionConfiguration createConfiguration(ConfigurationParameters parameters) {
        return this;
    }

    @Override
    public int getParallelism() {
        Runtime jvm = Runtime.getRuntime();
        long fitting = Math.max(1, Math.round((double) jvm.maxMemory() / HEAP_BYTES_PER_CLASS));
        return (int) Math.min(jvm.availableProcessors(), fitting);
    }

    @Override
    public int getMinimumRunnable() {
        return getParallelism();
    }

    @Override
    public int getCorePoolSize() {
        return getParallelism();
    }

    /** JUnit's default. The further threads only stand in for those that wait for a lock of JUnit's. */
    @Override
    public int getMaxPoolSize() {
        return getParallelism() + 256;
    }

    @Override
    public int getKeepAliveSeconds() {
        return 30;
    }
}
