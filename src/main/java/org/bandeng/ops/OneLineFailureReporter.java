package org.bandeng.ops;

import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalysisReporter;
import org.springframework.core.NestedExceptionUtils;

/** Reports a startup failure and its remedy in one line for each language. Spring Boot's own report takes twelve. */
final class OneLineFailureReporter implements FailureAnalysisReporter {

    private static final Logger LOG = LoggerFactory.getLogger("org.bandeng");

    @Override
    public void report(FailureAnalysis analysis) {
        String remedy =
                analysis.getAction() == null ? "" : " " + analysis.getAction().strip();
        LOG.error("Bandeng cannot start. {}{}", analysis.getDescription().strip(), remedy);
        Optional.ofNullable(analysis.getCause())
                .flatMap(StartFailureAnalyzer::explain)
                .ifPresent(text -> LOG.error("板凳无法启动。{}", text.chinese()));
    }

    /** Ends Spring Boot's own report of a failure that {@link StartFailureAnalyzer} does not know. */
    static void reportIfUnexpected(Throwable failure) {
        if (StartFailureAnalyzer.explain(failure).isEmpty()) {
            String reason = NestedExceptionUtils.getMostSpecificCause(failure)
                    .toString()
                    .replaceAll("\\s+", " ");
            LOG.error(
                    "The start failed unexpectedly: {}. Check the settings and files that were changed last. If they are right, report the log above.",
                    reason);
            LOG.error("板凳无法启动。出现意外错误：{}。请检查最近改动过的设置和文件；如果都没问题，请把上面的日志反馈给开发者。", reason);
        }
    }
}
