package org.bandeng.interpreter.reading;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.community.Place;
import org.bandeng.dialog.Candidate;
import org.bandeng.dialog.Input;
import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.MessageReader;
import org.bandeng.interpreter.OpenQuestion;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.clause.Clause;
import org.bandeng.interpreter.clause.EarlierPlace;
import org.bandeng.interpreter.clause.PartialAddress;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.DialogCommand;
import org.bandeng.interpreter.english.EnglishWords;

/** Completes the answer to a report's question for the place with the unit, floor or room that was named before. */
public record PlaceAnswer(Situation situation, Message message, OpenQuestion.OfDialog asked) {

    /** 五楼, 2单元 and 302 could be in any building. */
    private static final Pattern WITHOUT_BUILDING =
            Pattern.compile("[就在是]{0,2}(?=[0-9一二三四五六七八九十])(?:[0-9一二三四五六七八九]单元)? ?(?:[0-9一二三四五六七八九十]{1,3}[楼层])?"
                    + "(?:[0-9]{1,2}0[1-9]室?)?[的啊呀。]?");

    /** Returns the command for words that answer a script's question, whatever it asks for. */
    public static Command of(Situation situation, Message message, Input.Words words) {
        return situation
                .dialogQuestion()
                .filter(asked -> asked.isForPlace() && situation.isTakingReport())
                .map(asked -> new PlaceAnswer(situation, message, asked).command(words))
                .orElseGet(() -> new DialogCommand.Answer(words));
    }

    private Command command(Input.Words words) {
        PlaceMatch said = words.place();
        if (said.places().isEmpty()
                && asked.context().tries() == 0
                && asked.context().offered().isEmpty()
                && WITHOUT_BUILDING.matcher(words.text()).matches()) {
            return EarlierPlace.inTalk(situation, message.reader())
                    .filter(EarlierPlace::isIndoors)
                    .flatMap(earlier ->
                            earlier.sharedWith(Clause.of(situation, message).read(words), asked.script()))
                    .map(place -> answer(words, place))
                    .orElseGet(() -> new DialogCommand.AddDetail(words));
        }
        return withBuilding(words, said);
    }

    private Command withBuilding(Input.Words words, PlaceMatch said) {
        EnglishWords english =
                new EnglishWords(situation.texts(), message.reader().directory());
        Place door = said.isOne() ? message.reader().placeWithId(said.one().value()) : null;
        if (door != null
                && message.isEnglish()
                && NeighbourComplaint.in(asked.script(), asked.opening()).isPresent()) {
            // The room may be the complainant's own, so it stays in the text.
            return answer(words, MessageReader.only(door, ""));
        }

        // "At my home" is no place without its building.
        if (said.places().isEmpty() && message.isEnglish() && english.has("home", words.text())) {
            return new DialogCommand.AddDetail(words);
        }
        if (!said.named()
                && message.isEnglish()
                && english.isSpot(words.text())
                && !PlaceSlot.lacksEstate(asked.context().coarse())) {
            return answer(words, new PlaceMatch(List.of(new Candidate("", words.text())), true, true));
        }
        PartialAddress parts = new PartialAddress(
                message.reader(),
                asked.script(),
                asked.opening(),
                asked.context().coarse().text());
        return answer(words, said.isOne() ? parts.addedTo(said, words.text()) : said);
    }

    /** The reports that wait behind this one get the place too, so that nobody has to name it twice. */
    private Command answer(Input.Words words, PlaceMatch place) {
        List<Input.Words> waiting = EarlierPlace.of(message.reader(), place, asked.script(), asked.opening()).stream()
                .filter(any -> place.isClear())
                .flatMap(earlier -> situation.dialog().queued().stream()
                        .map(request ->
                                earlier.waiting(Clause.of(situation, message).read(request), request)))
                .toList();
        return new DialogCommand.Answer(
                words.withAnalysis(words.analysis().withPlace(place).withFurtherRequests(waiting)));
    }
}
