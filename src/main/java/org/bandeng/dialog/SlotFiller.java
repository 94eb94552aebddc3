package org.bandeng.dialog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bandeng.dialog.slot.ImageSlot;
import org.bandeng.dialog.slot.PlaceSlot;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.dialog.slot.SlotMatch;
import org.bandeng.dialog.slot.SlotType;
import org.bandeng.dialog.slot.TextSlot;

/** Asks a running script's questions, and fills their slots from the answers. */
record SlotFiller(ScriptRunner runner) {

    /** Set while the offered candidates are places rather than tickets. */
    private static final String PLACES_OFFERED = "#places-offered";

    private static final String ESTATE_ASKED = "#estate-asked";

    private static final String ESTATE_NEEDED = "#estate-needed";
    private static final int TRIES_OF_OPTIONAL = 2;

    /** The most places that a single digit can select. */
    private static final int MAX_PLACES = 9;

    private static final Pattern ASKS_FOR_HOME = Pattern.compile("[您你](?:家在|家是|家?住)");

    /** The first message may have filled the place with 3号楼, or with an estate that it only compares. Neither answers a question for the estate. */
    void forgetMentionedPlace(Question question) {
        if (question.kind() instanceof PlaceSlot place && place.estateOnly() && !runner.hasAnswer(ESTATE_NEEDED)) {
            runner.setState(runner.state().with(ESTATE_NEEDED, Answer.NOTHING).without(question.slot()));
        }
    }

    Step.Flow ask(Question question) {
        Input given = runner.takeInput();
        if (given == null) {
            return beginAsking(question);
        }
        if (given instanceof Input.Picture picture && !(question.kind() instanceof ImageSlot)) {
            return keepPicture(picture, question);
        }
        SlotMatch match = parseAnswer(question, given);
        return question.kind() instanceof PlaceSlot && runner.script().opensOrdinaryTickets()
                ? handleMatch(question, given, asLastAnswer(question, given, match))
                : handleMatch(question, given, match);
    }

    /** The place of a report is asked for once. Only the question for the unit or a choice may follow. */
    private SlotMatch asLastAnswer(Question question, Input given, SlotMatch match) {
        Answer building = slotContext(question).coarse();
        if (given instanceof Input.Words words
                && words.place().wide()
                && words.place().isOne()
                && building.text().startsWith(words.place().one().name())) {
            // A place only gets more exact.
            return new SlotMatch.Filled(building, "话里提到");
        }
        if (match instanceof SlotMatch.Partial partial && partial.wide() && given instanceof Input.Words words) {
            return new SlotMatch.Filled(
                    PlaceSlot.spotIn(words).orElse(partial.candidate().answer()), "话里提到");
        }
        boolean unknown = match instanceof SlotMatch.Filled filled ? filled.isVerbatim() : SlotMatch.NONE.equals(match);
        return unknown && given instanceof Input.Words words
                ? question.kind()
                        .parse(
                                words.withText(PlaceWords.withoutStory(words.text())),
                                DialogEngine.parseContext(runner.state().withFailedAttempt(), Optional.of(question)))
                : match;
    }

    /** Leaves a slot empty that has no prompt and that the resident did not mention. */
    Step.Flow leaveOpen(Question question) {
        runner.setAnswer(question.slot(), Answer.NOTHING);
        return runner.next();
    }

    Step.Flow askAll(Step.AskAll all) {
        String done = "#asked-" + runner.state().at();
        List<String> missing =
                all.slots().stream().filter(slot -> !runner.hasAnswer(slot)).toList();
        if (missing.size() < 2 || runner.hasAnswer(done)) {
            return runner.next();
        }
        Input given = runner.takeInput();
        if (given == null) {
            return runner.sayAndWait(runner.fill(all.text()));
        }
        runner.setAnswer(done, Answer.NOTHING);
        if (given instanceof Input.Words words) {
            runner.setState(runner.turn().fillMentionedSlots(runner.script(), runner.state(), words, ""));
            Optional<Question> text = missing.stream()
                    .flatMap(slot -> runner.script().question(slot).stream())
                    .filter(question -> question.kind() instanceof TextSlot)
                    .findFirst();
            text.ifPresent(question -> runner.setAnswer(question.slot(), Answer.of(words.text())));
        } else if (given instanceof Input.Picture picture) {
            runner.addPicture(picture);
        }
        return runner.next();
    }

    private Step.Flow beginAsking(Question question) {
        if (question.kind() instanceof PlaceSlot && !runner.hasAnswer(PLACES_OFFERED)) {
            runner.setState(runner.state().withOffered(List.of()));
        }
        if (question.kind() instanceof PlaceSlot place
                && (!place.estateOnly() || runner.state().opening().place().lacksEstate())
                && runner.state().tries() == 0
                && runner.state().offered().isEmpty()) {
            Optional<Step.Flow> known = knownPlace(question, place);
            if (known.isPresent()) {
                return known.get();
            }
        }
        return pose(question, wording(question));
    }

    private String wording(Question question) {
        Answer partial = runner.state().answers().get(ScriptRunner.partialKey(question.slot()));
        if (partial != null && runner.state().tries() > 0) {
            return partial.value().isEmpty()
                    ? whichEstate() + offered()
                    : runner.turn().phrase("which-unit", Map.of("place", partial.text()));
        }
        // One question for both saves the resident an answer.
        boolean both = question.kind() instanceof PlaceSlot place
                && !place.estateOnly()
                && partial == null
                && runner.turn().isEstateUnknown();
        return (both ? whichEstate() : "") + runner.fill(question.text());
    }

    private String whichEstate() {
        return runner.turn().phrase("which-estate", Map.of());
    }

    /** Asks once, and again only if the answer has left a few. An alarm takes the words as they are, because it must not wait. */
    private Step.Flow askEstate(Question question, Input given, SlotMatch.Unplaced unplaced) {
        Answer words = new Answer("", unplaced.words());
        boolean nothingNew = unplaced.menu().isEmpty()
                || unplaced.menu().equals(runner.state().offered());
        if (runner.hasAnswer("alarm") || (runner.hasAnswer(ESTATE_ASKED) && nothingNew)) {
            return fillSlot(question, new SlotMatch.Filled(words, "原话"), given);
        }
        runner.setState(runner.state()
                .with(ScriptRunner.partialKey(question.slot()), words)
                .with(ESTATE_ASKED, Answer.NOTHING)
                .with(PLACES_OFFERED, Answer.NOTHING)
                .withOffered(unplaced.menu())
                .withFailedAttempt());
        return pose(question, whichEstate() + offered());
    }

    /**
     * Uses the place of the opening message, even a partial one (3号楼 without a unit). If none was mentioned, uses the home
     * address where the slot allows it. Returns empty if neither applies.
     */
    private Optional<Step.Flow> knownPlace(Question question, PlaceSlot kind) {
        Optional<Answer> spot = PlaceSlot.spotIn(runner.state().opening());
        if (spot.isPresent() && !kind.estateOnly() && runner.script().opensOrdinaryTickets()) {
            runner.turn().note(question.slot() + " = " + spot.get(), "话里提到");
            runner.setAnswer(question.slot(), spot.get());
            return Optional.of(runner.next());
        }
        PlaceMatch match = runner.state().opening().analysis().place();
        if (!match.places().isEmpty() && !runner.hasAnswer(ScriptRunner.partialKey(question.slot()))) {
            return Optional.of(handleMatch(
                    question,
                    runner.state().opening(),
                    parseAnswer(question, runner.state().opening())));
        }
        Candidate home = runner.turn().home();
        if (kind.home() && home != null && !match.named()) {
            Answer place = placeOfReport(home.answer(), "", true);
            if (!runner.isQuiet()) {
                String used = place.equals(home.answer()) ? home.name() : NeighbourComplaint.withoutRoom(home.name());
                runner.turn().say(runner.turn().phrase("home-used", Map.of("place", used)));
            }
            runner.setAnswer(question.slot(), place);
            return Optional.of(runner.next());
        }
        // An unknown place, such as a nonexistent 18号楼, gets the retry prompt instead of the first question.
        return match.named() && match.places().isEmpty() && !kind.ifNeeded()
                ? Optional.of(handleNoMatch(question, runner.state().opening()))
                : Optional.empty();
    }

    private Answer placeOfReport(Answer place, String said, boolean own) {
        String words = runner.script()
                .questions()
                .filter(question -> question.kind() instanceof TextSlot && runner.hasAnswer(question.slot()))
                .map(question -> runner.answer(question.slot()).text())
                .collect(Collectors.joining(" ", "", " " + said));
        return runner.script().opensOrdinaryTickets()
                ? runner.awayFromComplainant(place, runner.script().name(), words, own)
                : place;
    }

    /** Parses a message for the question without changing the state. */
    SlotMatch parseAnswer(Question question, Input given) {
        SlotType.ParseContext moment = slotContext(question);
        if (given instanceof Input.Words words) {
            String key = ScriptRunner.tapped(words, question.slot());
            String caption = question.kind().options(moment).get(key);
            if (caption != null) {
                return new SlotMatch.Filled(new Answer(key, caption), "点选");
            }
            if (question.kind().equals(SlotType.plain("yes-no")) && isUnsureYesToDanger(words.text())) {
                return new SlotMatch.Filled(Answer.of(true), "“" + words.text() + "”");
            }
        }
        return question.kind().parse(given, moment);
    }

    /** Where an answer may make a report urgent, half a yes is enough: 有人在里面吧，不确定. */
    private boolean isUnsureYesToDanger(String text) {
        return runner.script().steps().stream().anyMatch(step -> step instanceof Step.OpenTicket open && open.urgent())
                && YesNo.inOwnWords(text) == YesNo.YES;
    }

    private SlotType.ParseContext slotContext(Question question) {
        Answer coarse = runner.state().answers().getOrDefault(ScriptRunner.partialKey(question.slot()), Answer.NOTHING);
        return new SlotType.ParseContext(runner.state().tries(), runner.state().offered(), coarse, question.optional());
    }

    private Step.Flow handleMatch(Question question, Input given, SlotMatch slotMatch) {
        if (slotMatch instanceof SlotMatch.Filled filled) {
            return fillSlot(question, filled, given);
        }
        if (slotMatch instanceof SlotMatch.Unplaced unplaced) {
            return askEstate(question, given, unplaced);
        }
        if (slotMatch instanceof SlotMatch.Several several) {
            List<Candidate> shown =
                    several.candidates().stream().limit(MAX_PLACES).toList();
            runner.setState(runner.state().withOffered(shown).with(PLACES_OFFERED, Answer.NOTHING));
            return pose(question, runner.turn().phrase("which-place", Map.of()) + offered());
        }
        if (slotMatch instanceof SlotMatch.Partial partial) {
            runner.setState(runner.state()
                    .with(
                            ScriptRunner.partialKey(question.slot()),
                            partial.candidate().answer())
                    .withOffered(
                            runner.hasAnswer(ESTATE_ASKED)
                                    ? List.of()
                                    : runner.state().offered())
                    .withFailedAttempt());
            return pose(
                    question,
                    runner.turn()
                            .phrase(
                                    partial.wide() ? "which-building" : "which-unit",
                                    Map.of("place", partial.candidate().name())));
        }
        return slotMatch instanceof SlotMatch.Skipped ? skip(question) : handleNoMatch(question, given);
    }

    private Step.Flow fillSlot(Question question, SlotMatch.Filled filled, Input given) {
        runner.turn().note(question.slot() + " = " + filled.answer(), filled.why());
        runner.setAnswer(
                question.slot(),
                question.kind() instanceof PlaceSlot && given instanceof Input.Words said
                        ? placeOfReport(filled.answer(), said.text(), answersWithHome(question, said))
                        : filled.answer());
        if (!filled.note().isEmpty()) {
            String before = runner.answer("note").text();
            runner.setAnswer("note", Answer.of(before.isEmpty() ? filled.note() : before + "；" + filled.note()));
        }
        if (given instanceof Input.Words words) {
            runner.setState(runner.turn().fillMentionedSlots(runner.script(), runner.state(), words, question.slot()));
        }
        runner.setState(completeQuestion());
        return runner.next();
    }

    private boolean answersWithHome(Question question, Input.Words said) {
        return !said.equals(runner.state().opening())
                && !NeighbourComplaint.pointsAtNeighbour(said.text())
                && question.text().variants().stream()
                        .anyMatch(
                                wording -> ASKS_FOR_HOME.matcher(wording.text()).find());
    }

    /** Marks the question as answered and clears its candidates. */
    private DialogFrame completeQuestion() {
        return runner.state()
                .withAnsweredStep(runner.state().at())
                .withOffered(List.of())
                .without(PLACES_OFFERED, ESTATE_ASKED);
    }

    private Step.Flow skip(Question question) {
        runner.turn().note(question.slot() + " = ∅", "不答");
        runner.setAnswer(question.slot(), Answer.NOTHING);
        runner.setState(completeQuestion());
        return runner.next();
    }

    private Step.Flow handleNoMatch(Question question, Input given) {
        if (runner.state().tries() >= ScriptRunner.TRIES_BEFORE_STAFF_OFFER
                && given instanceof Input.Words words
                && YesNo.isYes(words.text())) {
            return Step.Flow.GIVE_UP;
        }
        if (given instanceof Input.Words words) {
            DialogFrame told =
                    runner.turn().fillMentionedSlots(runner.script(), runner.state(), words, question.slot());
            if (told.answers().size() > runner.state().answers().size()) {
                // The message answers a later question, so it does not count as a failed answer.
                runner.setState(told);
                return pose(question, runner.fill(question.text()));
            }
        }
        runner.turn().note(question.slot() + " = ?", EngineResult.Note.MISSED);
        runner.setState(runner.state().withFailedAttempt());
        if (question.optional() && runner.state().tries() > TRIES_OF_OPTIONAL) {
            return skip(question);
        }
        if (runner.state().tries() >= ScriptRunner.MAX_TRIES) {
            return Step.Flow.GIVE_UP;
        }
        int time = runner.state().tries() - 1;
        String again = question.again().isEmpty()
                ? runner.turn().phrase(question.kind().retryPromptName(), time, Map.of("label", question.label()))
                : runner.fill(new Prompt(List.of(
                        question.again().get(Math.min(time, question.again().size() - 1)))));
        runner.offerChoices(question.slot(), question.kind().options(slotContext(question)));
        return runner.sayAndWait(runner.withStaffOffer(again));
    }

    private Step.Flow pose(Question question, String said) {
        Map<String, String> options = question.kind().options(slotContext(question));
        runner.offerChoices(question.slot(), options);
        boolean places = question.kind() instanceof PlaceSlot;
        if (places && !runner.state().offered().isEmpty() && !said.contains("\n1. ")) {
            return runner.sayAndWait(runner.turn().phrase("which-place", Map.of()) + offered());
        }
        return runner.sayAndWait(
                question.kind().listed() ? said + AnswerPatterns.numberedMenu(List.copyOf(options.values())) : said);
    }

    private String offered() {
        return AnswerPatterns.numberedMenu(
                runner.state().offered().stream().map(Candidate::name).toList());
    }

    private Step.Flow keepPicture(Input.Picture picture, Question question) {
        runner.addPicture(picture);
        runner.turn().say(runner.turn().phrase("picture-added", Map.of()));
        return pose(question, runner.hasAnswer(ESTATE_ASKED) ? wording(question) : runner.fill(question.text()));
    }
}
