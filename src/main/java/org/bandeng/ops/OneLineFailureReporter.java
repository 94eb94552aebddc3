package org.bandeng.ops;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalysisReporter;

/** Reports a startup failure and its remedy in one line. Spring Boot's own report takes twelve. */
final class OneLineFailureReporter implements FailureAnalysisReporter {

    private static final Logger LOG = LoggerFactory.getLogger("org.bandeng");

    @Override
    public void report(FailureAnalysis analysis) {
        String remedy = analysis.getAction() == null ? "" : analysis.getAction().strip();
        LOG.error("Bandeng cannot start. {} {}", analysis.getDescription().strip(), remedy);
    }
}
