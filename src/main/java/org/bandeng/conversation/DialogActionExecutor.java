package org.bandeng.conversation;

import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import reactor.core.publisher.Mono;

/** The port that executes the actions of scripts. */
public interface DialogActionExecutor {

    /** Executes an action and returns the values that the script may then use. Changes join the turn's transaction. */
    Mono<Input.Outcome> execute(DialogAction action, MessageContext context);
}
