package org.bandeng.ops.backup;

import java.io.IOException;
import org.bandeng.data.BilingualText;

/** Thrown when files that belong in a backup are missing or cannot be reached. */
final class BackupFilesException extends IOException {

    private final transient BilingualText explanation;

    BackupFilesException(BilingualText explanation) {
        super(explanation.english());
        this.explanation = explanation;
    }

    BilingualText explanation() {
        return explanation;
    }
}
