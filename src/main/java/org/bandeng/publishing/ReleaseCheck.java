package org.bandeng.publishing;

/** Checks a file of the dialog folder that another module reads. It runs before a change is published. */
public interface ReleaseCheck {

    /** Throws a {@link org.bandeng.yaml.ProblemsException} if the release must not be published. */
    void verify(DialogRelease release);
}
