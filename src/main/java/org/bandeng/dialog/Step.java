package org.bandeng.dialog;

import java.util.List;

/** One step of a script. Each knows how to do its part of a {@link ScriptRunner}. */
public sealed interface Step {

    /** Does this step's part of the turn and says how the script goes on. */
    Flow runIn(ScriptRunner runner);

    /** How the script goes on after a step. */
    enum Flow {
        /** With the step that the turn now points at. */
        CONTINUE,
        /** Only after the resident has answered. */
        WAIT,
        /** Only after the effect has been carried out. */
        EFFECT,
        /** With another script, and with this one after it. */
        CALL,
        /** With another script instead of this one. */
        GO_TO,
        /** The resident gets a person instead. */
        GIVE_UP,
        /** Not at all. */
        END
    }

    /** Tells the resident something. */
    record Say(Prompt text) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            runner.say(text);
            return runner.next();
        }
    }

    /** Asks a question; passes when its answer is known already, or when nobody is to be asked. */
    record Ask(Question question) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            if (runner.knows(question.slot())) {
                return runner.next();
            }
            return question.isAsked() ? runner.ask(question) : runner.leaveOpen(question);
        }
    }

    /** Asks for several answers at once, once; what is missing then is asked by the questions that follow. */
    record AskAll(Prompt text, List<String> slots) implements Step {
        public AskAll {
            slots = List.copyOf(slots);
        }

        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.askAll(this);
        }
    }

    /** Reads back what was understood; one thing can then be changed. */
    record Confirm(Prompt text) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.confirm(this);
        }
    }

    /** Goes on with the next step if the condition holds, else at {@code otherwise}. */
    record Branch(Expression condition, int otherwise) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return condition.holds(runner::value) ? runner.next() : runner.jump(otherwise);
        }
    }

    /** Goes on elsewhere. */
    record Jump(int target) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.jump(target);
        }
    }

    /** Keeps the value of an expression under a name. */
    record Set(String slot, Expression to) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            runner.keep(slot, Answer.of(String.valueOf(to.value(runner::value))));
            return runner.next();
        }
    }

    /** Opens a ticket from what is known. */
    record OpenTicket(String category, String title, Template summary, String placeSlot, boolean urgent)
            implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            Answer place = runner.answer(placeSlot);
            return runner.effect(new DialogAction.OpenTicket(
                    category,
                    title,
                    runner.fillWhole(summary),
                    runner.answer("request").text(),
                    place.value(),
                    place.text(),
                    urgent));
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

    /** Does something that needs no more than what is known. */
    record Perform(Action action, String slot, Template note) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return runner.effect(action.on(runner, this));
        }
    }

    /**
     * Does something as one of those who work on tickets.
     *
     * @param slot of the ticket; empty: the one that the script speaks of
     * @param to who is to have it
     * @param days the number of days that it waits; empty: it does not
     */
    record Work(String deed, String slot, Template note, Template to, String days) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            String ticket =
                    runner.answer(slot.isEmpty() ? "ticket.number" : slot).value();
            int wait = days.isEmpty() ? 0 : Integer.parseInt(runner.answer(days).value());
            return runner.effect(new DialogAction.Work(
                    deed, ticket, runner.fillWhole(note), runner.fillWhole(to), wait, runner.pictures()));
        }
    }

    /** Ends whatever other script was under way. */
    record Cancel() implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            DialogStackRunner.Cancelled cancelled = runner.cancelOther();
            runner.keep("cancelled", Answer.of(cancelled.title()));
            runner.keep("cancelled.matter", Answer.of(String.valueOf(cancelled.matter())));
            return runner.next();
        }
    }

    /** Runs another script and goes on with its answers. */
    record Call(String dialog) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            runner.next();
            return runner.leaveFor(dialog, Flow.CALL);
        }
    }

    /**
     * Leaves for another script.
     *
     * @param atMost how often scripts may lead to each other before this step is passed over; 0: it closes no circle
     */
    record GoTo(String dialog, int atMost) implements Step {
        @Override
        public Flow runIn(ScriptRunner runner) {
            return atMost > 0 && runner.laps() >= atMost ? runner.next() : runner.leaveFor(dialog, Flow.GO_TO);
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
            DialogAction on(ScriptRunner runner, Perform step) {
                return step.slot().isEmpty()
                        ? new DialogAction.FindTickets()
                        : new DialogAction.FindTicket(runner.answer(step.slot()).value());
            }
        },
        ADD_TO_TICKET {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.AddToTicket(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        LOCATE_TICKET {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                Answer place = runner.answer(step.slot());
                return new DialogAction.LocateTicket(
                        runner.answer("ticket.number").value(), place.value(), place.text());
            }
        },
        URGE {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.Urge(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        REOPEN {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.Reopen(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        WITHDRAW {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.Withdraw(ticket(runner, step), runner.fillWhole(step.note()));
            }
        },
        JOIN {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.Join(runner.answer("similar.number").value(), runner.fillWhole(step.note()));
            }
        },
        FIND_ANSWER {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.FindAnswer(runner.answer(step.slot()).text());
            }
        },
        HAND_OVER {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                runner.handOver();
                return new DialogAction.HandOver();
            }
        },
        HAND_BACK {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                runner.keep(ScriptRunner.RESUMES, Answer.of(true));
                return new DialogAction.HandBack();
            }
        },
        RATE {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                String mark = runner.answer(step.slot()).value();
                return new DialogAction.Rate(
                        runner.answer("ticket.number").value(), mark.isEmpty() ? 3 : Integer.parseInt(mark));
            }
        },
        REMARK {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                return new DialogAction.Remark(
                        runner.answer("ticket.number").value(),
                        runner.answer(step.slot()).text());
            }
        },
        BIND_HOME {
            @Override
            DialogAction on(ScriptRunner runner, Perform step) {
                Answer place = runner.answer(step.slot());
                return new DialogAction.BindHome(place.value(), place.text());
            }
        };

        abstract DialogAction on(ScriptRunner runner, Perform step);

        /** The ticket of the slot that the step names, else the one that the script speaks of. */
        private static String ticket(ScriptRunner runner, Perform step) {
            return runner.answer(step.slot().isEmpty() ? "ticket.number" : step.slot())
                    .value();
        }
    }
}
