package org.bandeng.dialog;

/**
 * A side effect that a dialog requests. The dialog stops; the caller executes the action and continues the dialog with {@link
 * Input.Outcome}.
 */
public sealed interface DialogAction {

    /**
     * Opens a ticket. Outcome: {@code ticket.number}, {@code ticket.office}.
     *
     * @param category the category id, such as {@code lighting}
     * @param title the category name, such as 照明
     * @param summary the resident's answers, summarised for the assignee
     * @param words the resident's opening message
     * @param place a place id, or empty
     * @param placeText the place as text
     * @param urgent whether somebody must go at once
     * @param today whether it cannot wait for the next working day; ignored if the ticket is urgent
     */
    record OpenTicket(
            String category,
            String title,
            String summary,
            String words,
            String place,
            String placeText,
            boolean urgent,
            boolean today)
            implements DialogAction {

        public OpenTicket at(Answer where) {
            return new OpenTicket(category, title, summary, words, where.value(), where.text(), urgent, today);
        }

        /** Returns it without a place, and with the words that stood there at the end of the report. */
        public OpenTicket withPlaceInText() {
            return new OpenTicket(category, title, withPlace(summary), withPlace(words), "", "", urgent, today);
        }

        private String withPlace(String text) {
            return text.contains(placeText) ? text : text + "，" + placeText;
        }
    }

    /**
     * Adds the resident's last message to a ticket. Outcome: empty.
     *
     * @param note a note for the ticket history; if empty, only the text and pictures are added
     */
    record AddToTicket(String ticket, String note) implements DialogAction {}

    /**
     * Sets the place of a ticket that was opened without one. Outcome: empty.
     *
     * @param place a place id, or empty
     * @param placeText the place as text
     */
    record LocateTicket(String ticket, String place, String placeText) implements DialogAction {}

    /**
     * Stores the numbers that are not empty, and adds the note. Outcome: {@code changed} and {@code ticket.*}.
     *
     * @param adds whether the ticket's numbers stay beside them
     */
    record NoteParking(String ticket, String plate, String bay, String charger, boolean adds, String note)
            implements DialogAction {}

    /** Notifies the assignee that the resident is urging a ticket. Outcome: {@code ticket.office}. */
    record Urge(String ticket, String note) implements DialogAction {}

    /** Raises an open ticket to a matter for today. An emergency stays what it is. Outcome: {@code changed} and {@code ticket.*}. */
    record Prioritize(String ticket, String note) implements DialogAction {}

    /** Makes the reporter's open ticket an emergency. Outcome: {@code changed} and {@code ticket.*}. */
    record RaiseAlarm(String ticket, String note) implements DialogAction {}

    /** Lowers the reporter's emergency to a matter for today, unless only staff can. Outcome: {@code changed} and {@code ticket.*}. */
    record LowerAlarm(String ticket, String note) implements DialogAction {}

    /**
     * Records a complaint about a ticket's handling, and marks the ticket until staff react. The ticket may have ended. Outcome:
     * {@code ticket.*}.
     */
    record Complain(String ticket, String note) implements DialogAction {}

    /** Merges a duplicate into another ticket of the same reporter. Outcome: {@code changed} and the {@code ticket.*} that stays. */
    record Merge(String ticket, String duplicate) implements DialogAction {}

    /** Takes the reporter's withdrawal back. Outcome: {@code restored} (true, false or too-late) and {@code ticket.*}. */
    record Restore(String ticket) implements DialogAction {}

    /**
     * Corrects what a ticket is about. Outcome: {@code changed} (whether the category changed) and {@code ticket.*}.
     *
     * @param category empty if only the text was wrong
     * @param note the correction, which the assignee reads
     */
    record Recategorize(String ticket, String category, String title, String note) implements DialogAction {}

    /** Replaces a guessed category, unless staff or a neighbour have touched the ticket. Outcome: {@code changed}. */
    record ReplaceCategory(String ticket, String category, String title) implements DialogAction {}

    /** Adds the message to a ticket's text, unless another action of the turn has. Outcome: empty. */
    record KeepWords(String ticket) implements DialogAction {}

    /**
     * Takes back the resident's latest rating of a ticket, so that {@link Rate} can follow. Outcome: {@code retracted} and {@code
     * ticket.*}.
     *
     * @param withoutNew whether no new rating was named. It may never come, so a reopening by the old one is undone at once
     */
    record RetractRating(String ticket, String note, boolean withoutNew) implements DialogAction {}

    /** Stops the questions and reminders about the result of a ticket. Outcome: empty. */
    record DeclineSurvey(String ticket) implements DialogAction {}

    /** Stores the resident's name and phone number. An empty one leaves the stored one as it is. Outcome: empty. */
    record SaveContact(String name, String phone) implements DialogAction {}

    /** Reopens a resolved ticket. Outcome: {@code reopened}, true or false. */
    record Reopen(String ticket, String note) implements DialogAction {}

    /**
     * Withdraws the resident's report. Outcome: {@code withdrawn}, which is false if somebody else reported the ticket or it is
     * already finished.
     */
    record Withdraw(String ticket, String note) implements DialogAction {}

    /**
     * Looks up the resident's own tickets and offers the open ones. Outcome: {@code tickets.count} and {@code tickets}, one
     * line per ticket.
     */
    record FindTickets() implements DialogAction {}

    /** Looks up one of the resident's tickets. Outcome: {@code ticket.*}. */
    record FindTicket(String ticket) implements DialogAction {}

    /**
     * Looks for a neighbour's open ticket about the same problem. Outcome: {@code similar.number} (empty if there is none) and
     * {@code similar.line}.
     *
     * @param place a place id, or empty
     * @param words the first chosen option followed by the resident's report: 停水、水小 5号楼没水了
     */
    record FindSimilar(String category, String place, String words) implements DialogAction {}

    /**
     * Makes the resident a follower of another resident's ticket. Outcome: {@code ticket.number}, {@code ticket.office}.
     *
     * @param today whether the follower's report cannot wait, which raises the ticket
     */
    record Join(String ticket, String note, boolean today) implements DialogAction {}

    /**
     * Runs an assignee's command. Outcome: {@code done} (true or false), {@code lacks} (what is required first: {@code photo},
     * {@code part}, {@code words} or empty) and {@code ticket.*}. The outcome of {@code list} is {@code tickets.count} and
     * {@code tickets}.
     *
     * @param command one of {@code find}, {@code list}, {@code accept}, {@code decline}, {@code hand-over}, {@code start}, {@code
     *     note}, {@code wait-resident}, {@code wait-parts}, {@code wait-office}, {@code photo}, {@code resolve}, {@code
     *     explain}, {@code tell-resident}
     * @param note a note for the ticket history, or empty
     * @param to the new assignee, for {@code hand-over}
     * @param days how long the ticket is on hold, or 0
     * @param pictures the comma-separated media ids of the pictures sent in the dialog, or empty
     * @param freeWords whether the script runs for a colleague's free words, which may not be meant for the resident
     */
    record Work(String command, String ticket, String note, String to, int days, String pictures, boolean freeWords)
            implements DialogAction {

        /** Keeps words for colleagues only. Scripts do not have this command. */
        public static final String INTERNAL_NOTE = "internal-note";

        public Work(String command, String ticket, String note, String to, int days, String pictures) {
            this(command, ticket, note, to, days, pictures, false);
        }
    }

    /** Looks up an answer in the FAQ. Outcome: {@code answer} (empty if there is none), and the variables that begin with it. */
    record FindAnswer(String question) implements DialogAction {}

    /** Runs the first release's step {@code bench:}. Outcome: the variables of {@link FormerVariables}. */
    record Bench(String deed, String topic, String choice, String words) implements DialogAction {}

    /**
     * Hands the conversation over to staff. Outcome: empty.
     *
     * @param mayBeChatter whether the bot only passes words on, of which nothing is known
     */
    record HandOver(boolean mayBeChatter) implements DialogAction {

        public HandOver() {
            this(false);
        }
    }

    /** Gives the conversation back to the bot. Outcome: empty. */
    record HandBack() implements DialogAction {}

    /**
     * Records a rating for a ticket. Outcome: {@code low} (whether the resident is dissatisfied) and {@code reopened} (whether
     * the rating reopened the ticket).
     *
     * @param score 1 to 5
     */
    record Rate(String ticket, int score) implements DialogAction {}

    /** Adds the resident's comment to the ticket's rating. Outcome: empty. */
    record Remark(String ticket, String words) implements DialogAction {}

    /**
     * Stores the resident's home address. Outcome: empty.
     *
     * @param place a place id, or empty if the place is not in the directory
     * @param placeText the place as text, with the room if one was given
     */
    record BindHome(String place, String placeText) implements DialogAction {}

    /** Deletes the home address of a resident who has left the community. Outcome: empty. */
    record MoveAway() implements DialogAction {}
}
