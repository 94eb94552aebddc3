package org.bandeng.interpreter.command;

import org.bandeng.dialog.Input;

/** A command for the dialog engine. */
public sealed interface DialogCommand extends Command {

    /**
     * Starts the script that the request's analysis names. A new report waits behind an open question.
     *
     * @param replaces whether the open dialog was about the same thing and ends
     */
    record Start(Input.Words request, boolean replaces) implements DialogCommand {

        public String script() {
            return request.analysis().script();
        }
    }

    /** Answers the open question of a script. */
    record Answer(Input.Words words) implements DialogCommand {}

    /** Replaces an earlier answer. */
    record Correct(Input.Words words) implements DialogCommand {}

    /** Adds to the report that is being taken, without answering. */
    record AddDetail(Input.Words words) implements DialogCommand {}

    /** Says that the sender cannot or will not answer. */
    record Skip(Input.Words words) implements DialogCommand {}

    /** Asks the open question again. */
    record RepeatQuestion(Input.Words words) implements DialogCommand {}

    /** Goes back to the question before. */
    record Back(Input.Words words) implements DialogCommand {}

    /** Begins the open dialog anew. */
    record Restart(Input.Words words) implements DialogCommand {}

    /** Goes on with the dialog that was paused last. */
    record Resume(Input.Words words) implements DialogCommand {}

    /** Drops the open dialog. */
    record Cancel(Input.Words words) implements DialogCommand {}
}
