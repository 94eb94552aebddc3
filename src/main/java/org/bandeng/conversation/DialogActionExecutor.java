package org.bandeng.conversation;

import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import reactor.core.publisher.Mono;

/** The port that executes the actions of scripts. */
public interface DialogActionExecutor {

    /** Set in the outcome of a new ticket whose reporter has sent a picture already. The receipt then has no hint that asks for one. */
    String HAS_PICTURE = "#has-picture";

    /** The value of an outcome that names a notice. It is said before the script goes on, so it needs no line in any script. */
    String NOTICE = "notice";

    /**
     * The value of an outcome that names the notice for an action that has changed nothing, or less than a script assumes. It replaces the receipts that the script
     * goes on to say, so that no script can claim the change.
     */
    String UNCHANGED = "unchanged";

    /** Executes an action and returns the values that the script may then use. Changes join the turn's transaction. */
    Mono<Input.Outcome> execute(DialogAction action, MessageContext context);

    /** Returns whether a look-up must ask for the estate whatever it finds. A story says so in place of a town with different answers. */
    default boolean needsEstate(DialogAction.FindAnswer find) {
        return false;
    }
}
