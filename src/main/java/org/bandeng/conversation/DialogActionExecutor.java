package org.bandeng.conversation;

import org.bandeng.dialog.DialogAction;
import org.bandeng.dialog.Input;
import reactor.core.publisher.Mono;

/** The port that carries out what a script asks for. */
public interface DialogActionExecutor {

    /** Returns the values that the script may use from then on. A change joins the turn's transaction. */
    Mono<Input.Outcome> carryOut(DialogAction action, MessageContext context);
}
