package org.bandeng.interpreter.command;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.Script;
import org.bandeng.interpreter.Situation;

/** A command for the dialog engine. */
public sealed interface DialogCommand extends Command {

    Input.Words words();

    /**
     * Starts the script that the request's analysis names. A new report waits behind an open question.
     *
     * @param replaces whether the open dialog was about the same thing and ends
     */
    record Start(Input.Words request, boolean replaces) implements DialogCommand {

        /** Takes reports one after the other. */
        public static Start of(List<Input.Words> requests, boolean replaces) {
            Input.Words first = requests.get(0);
            return new Start(
                    first.withAnalysis(first.analysis().withFurtherRequests(requests.subList(1, requests.size()))),
                    replaces);
        }

        /** Returns its reports, each without the further ones. */
        public List<Input.Words> requests() {
            Input.Words first = request.withAnalysis(request.analysis().withFurtherRequests(List.of()));
            return Stream.concat(Stream.of(first), request.analysis().further().stream())
                    .toList();
        }

        public String script() {
            return request.script();
        }

        @Override
        public Input.Words words() {
            return request;
        }

        @Override
        public boolean startsReport(Situation situation) {
            return situation.isScript(script(), Script::opensTicket);
        }
    }

    /** Answers the open question of a script. */
    record Answer(Input.Words words) implements DialogCommand {}

    /** Replaces an earlier answer. */
    record Correct(Input.Words words) implements DialogCommand {}

    /** Adds to the report that is being taken, without answering. */
    record AddDetail(Input.Words words) implements DialogCommand {
        @Override
        public boolean addsWords() {
            return true;
        }
    }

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
