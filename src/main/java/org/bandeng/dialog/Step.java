package org.bandeng.dialog;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** One step of a script, executed by a {@link ScriptRunner}. */
public sealed interface Step {

    /** Executes the step and returns how the script continues. */
    Flow runIn(ScriptRunner runner);

    /** How the script continues after a step. */
    enum Flow {
        /** Continue with the step that the frame now points at. */
        CONTINUE,
        /** Wait for the resident's answer. */
        WAIT,
        /** Wait for the outcome of an action. */
        EFFECT,
        /** Run another script, then return to this one. */
        CALL,
        /** Replace this script with another. */
        GO_TO,
        /** Hand the conversation over to staff. */
        GIVE_UP,
        /** End the script. */
        END
    }

    /**
     * Adds a part to the reply.
     *
     * @param kind null if the script does not say
     */
    record Say(Prompt text, ReplyPart.@Nullable Kind kind) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            runner.say(text, kind);
            return runner.next();
        }
    }

    /** Asks a question, unless the slot is already filled or the question has no prompt. */
    record Ask(Question question) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            SlotFiller filler = new SlotFiller(runner);
            filler.forgetMentionedPlace(question);
            if (runner.hasAnswer(question.slot())) {
                return runner.next();
            }
            return question.isAsked() ? filler.ask(question) : filler.leaveOpen(question);
        }
    }

    /** Asks once for several slots together. The following questions ask for those still missing. */
    record AskAll(Prompt text, List<String> slots) implements Step {
        public AskAll {
            slots = List.copyOf(slots);
        }

        @Override
        public Flow runIn(ScriptRunner runner) {
            return new SlotFiller(runner).askAll(this);
        }
    }

    /** Asks the resident to confirm the answers. The resident may then change one. */
    record Confirm(Prompt text) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return new AnswerConfirmer(runner).confirm(this);
        }
    }

    /** Continues with the next step if the condition holds, else at {@code otherwise}. */
    record Branch(Expression condition, int otherwise) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return condition.holds(runner::value) ? runner.next() : runner.jump(otherwise);
        }
    }

    /** Continues at the target step. */
    record Jump(int target) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.jump(target);
        }
    }

    /** Stores the value of an expression in a slot. */
    record Set(String slot, Expression to) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            runner.setAnswer(slot, Answer.of(String.valueOf(to.evaluate(runner::value))));
            return runner.next();
        }
    }

    /** Opens a ticket from the collected answers. */
    record OpenTicket(String category, String title, Template summary, String placeSlot, boolean urgent)
            implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            String words = runner.fillWhole(summary);
            Answer named = runner.answer(placeSlot);
            Answer place = urgent ? named : runner.awayFromComplainant(named, category, words, false);
            return runner.effect(new DialogAction.OpenTicket(
                    category,
                    title,
                    words,
                    runner.answer("request").text(),
                    place.value(),
                    place.text(),
                    urgent,
                    runner.isForToday()));
        }
    }

    /** Looks for a neighbour's open ticket about the same thing. */
    record FindSimilar(String category, String placeSlot) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.effect(new DialogAction.FindSimilar(
                    category,
                    runner.answer(placeSlot).value(),
                    (runner.firstChoice() + " " + runner.answer("request").text()).strip()));
        }
    }

    /** Requests an action that needs only the collected answers. */
    record Perform(Action action, String slot, Template note) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.effect(action.toDialogAction(runner, this));
        }
    }

    /**
     * Runs an assignee's command.
     *
     * @param slot the slot with the ticket number; empty for the script's current ticket
     * @param to the new assignee
     * @param days the slot with the number of days on hold, or empty
     */
    record Work(String command, String slot, Template note, Template to, String days) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            String ticket =
                    runner.answer(slot.isEmpty() ? "ticket.number" : slot).value();
            int wait = days.isEmpty() ? 0 : Integer.parseInt(runner.answer(days).value());
            return runner.effect(new DialogAction.Work(
                    command,
                    ticket,
                    runner.fillWhole(note),
                    runner.fillWhole(to),
                    wait,
                    runner.pictures(),
                    command.equals("tell-resident")
                            && runner.answer("command").value().equals(command)));
        }
    }

    /** The first release's step for topics and short commands. {@code slot} and {@code choice} name slots, or are empty. */
    record Bench(String deed, String slot, String choice, Template note) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.effect(new DialogAction.Bench(
                    deed, runner.answer(slot).value(), runner.answer(choice).value(), runner.fillWhole(note)));
        }
    }

    /** The first release's step that switches to the script named in a slot. The choice "none of these" is no name. */
    record Begin(String slot) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            String dialog = runner.answer(slot).value();
            return dialog.matches("[a-z].*") ? runner.leaveFor(dialog, Flow.GO_TO) : runner.next();
        }
    }

    /** Cancels the interrupted dialog. */
    record Cancel() implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            TurnState.Cancelled cancelled = runner.cancelOther();
            runner.setAnswer("cancelled", Answer.of(cancelled.title()));
            runner.setAnswer("cancelled.request", Answer.of(String.valueOf(cancelled.opensTicket())));
            return runner.next();
        }
    }

    /** Runs another script and continues with its answers. */
    record Call(String dialog) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            runner.next();
            return runner.leaveFor(dialog, Flow.CALL);
        }
    }

    /**
     * Switches to another script.
     *
     * @param atMost the number of jumps between scripts after which this step is skipped; 0 if the step is not part of a cycle
     */
    record GoTo(String dialog, int atMost) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return atMost > 0 && runner.jumpCount() >= atMost ? runner.next() : runner.leaveFor(dialog, Flow.GO_TO);
        }
    }

    /** Ends the script. */
    record End() implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return Flow.END;
        }
    }

    /** What {@link Perform} can do. */
    enum Action {
        FIND_TICKETS {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return step.slot().isEmpty()
                        ? new DialogAction.FindTickets()
                        : new DialogAction.FindTicket(runner.answer(step.slot()).value());
            }
        },
        ADD_TO_TICKET {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.AddToTicket(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        LOCATE_TICKET {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                Answer place = runner.answer(step.slot());
                return new DialogAction.LocateTicket(
                        runner.answer("ticket.number").value(), place.value(), place.text());
            }
        },
        URGE {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.Urge(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        REOPEN {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.Reopen(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        WITHDRAW {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.Withdraw(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        JOIN {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.Join(
                        runner.answer("similar.number").value(), runner.fillWhole(step.note()), runner.isForToday());
            }
        },
        FIND_ANSWER {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.FindAnswer(runner.answer(step.slot()).text());
            }
        },
        HAND_OVER {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                runner.handOver();
                return new DialogAction.HandOver();
            }
        },
        HAND_BACK {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                runner.setAnswer(ScriptRunner.RESUMES, Answer.of(true));
                return new DialogAction.HandBack();
            }
        },
        RATE {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                String mark = runner.answer(step.slot()).value();
                return new DialogAction.Rate(
                        runner.answer("ticket.number").value(), mark.isEmpty() ? 3 : Integer.parseInt(mark));
            }
        },
        REMARK {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                return new DialogAction.Remark(
                        runner.answer("ticket.number").value(),
                        runner.answer(step.slot()).text());
            }
        },
        BIND_HOME {
            @Override
            DialogAction toDialogAction(ScriptRunner runner, Perform step) {
                Answer place = runner.answer(step.slot());
                return new DialogAction.BindHome(place.value(), place.text());
            }
        };

        abstract DialogAction toDialogAction(ScriptRunner runner, Perform step);

        /** Returns the ticket number from the step's slot, or else that of the script's current ticket. */
        private static String ticket(ScriptRunner runner, Perform step) {
            return runner.answer(step.slot().isEmpty() ? "ticket.number" : step.slot())
                    .value();
        }
    }
}
