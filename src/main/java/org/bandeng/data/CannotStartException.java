package org.bandeng.data;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.ExitCodeGenerator;

/** Thrown when startup fails for a reason that the operator can fix. */
public final class CannotStartException extends RuntimeException implements ExitCodeGenerator {

    /** "Configuration error" in sysexits.h: trying again does not help. */
    public static final int WRONG_CONFIGURATION = 78;

    /** "Temporary failure" in sysexits.h. */
    private static final int TRY_AGAIN = 75;

    private final transient BilingualText problem;
    private final transient BilingualText remedy;
    private final int exitCode;

    private CannotStartException(BilingualText problem, BilingualText remedy, int exitCode, @Nullable Throwable cause) {
        super(problem.english(), cause);
        this.problem = problem;
        this.remedy = remedy;
        this.exitCode = exitCode;
    }

    /** Reports a wrong setting, which a retry does not fix. */
    public CannotStartException(BilingualText problem, BilingualText remedy) {
        this(problem, remedy, WRONG_CONFIGURATION, null);
    }

    public CannotStartException(BilingualText problem, BilingualText remedy, Throwable cause) {
        this(problem, remedy, WRONG_CONFIGURATION, cause);
    }

    /** Reports a problem that may be temporary, for example after a power cut. */
    public static CannotStartException temporary(
            BilingualText problem, BilingualText remedy, @Nullable Throwable cause) {
        return new CannotStartException(problem, remedy, TRY_AGAIN, cause);
    }

    public static CannotStartException interrupted(InterruptedException cause) {
        return new CannotStartException(
                new BilingualText("The start was interrupted.", "启动被中断。"),
                new BilingualText("Start again.", "请重新启动。"),
                cause);
    }

    /** Returns the problem, followed by what the operator should do. */
    public BilingualText explanation() {
        return problem.then(remedy);
    }

    @Override
    public int getExitCode() {
        return exitCode;
    }
}
