package org.bandeng.studio;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.bandeng.dialog.Question;
import org.bandeng.dialog.Script;
import org.bandeng.dialog.Scripts;
import org.bandeng.dialog.Step;
import org.bandeng.dialog.check.ScriptChecker;
import org.bandeng.yaml.Problem;

/** Finds the questions whose answers are thrown away. To the checker they are only notes, so that published scripts still load. */
public final class UnusedAnswers {

    private UnusedAnswers() {}

    public static List<Problem> in(Scripts scripts) {
        return ScriptChecker.checkChanged(scripts, Set.of()).notes().stream()
                .filter(note -> note.message().contains("is never used"))
                .toList();
    }

    /** Returns those that a draft adds. The message names the answer, while its line moves with any edit. */
    static List<Problem> addedBy(Scripts draft, Scripts published) {
        List<Problem> known = in(published);
        return in(draft).stream()
                .filter(note -> known.stream()
                        .noneMatch(old ->
                                old.file().equals(note.file()) && old.message().equals(note.message())))
                .toList();
    }

    /** Warns of an answer that a report's script only says back. That may be meant, as with a name in a greeting. */
    static List<Problem> onlyEchoed(Script script, String text) {
        Set<String> echoed = new HashSet<>();
        Set<String> kept = new HashSet<>();
        for (Step step : script.steps()) {
            if (step instanceof Step.Say say) {
                say.text().variants().forEach(wording -> echoed.addAll(wording.names()));
            } else if (step instanceof Step.OpenTicket open) {
                kept.addAll(open.summary().names());
                kept.add(open.placeSlot());
            } else if (step instanceof Step.Perform perform) {
                kept.addAll(perform.note().names());
                kept.add(perform.slot());
            } else if (step instanceof Step.Set set) {
                kept.addAll(set.to().names());
            }
        }
        return script.questions()
                .filter(question -> script.opensTicket() && question.isAsked())
                .map(Question::slot)
                .filter(slot -> echoed.contains(slot) && !kept.contains(slot))
                .map(slot -> Problem.at(
                        script.head().file(),
                        text,
                        "{" + slot + "}",
                        "the answer \"%s\" is only said back to the resident; put it into the summary if staff need it"
                                .formatted(slot)))
                .toList();
    }
}
