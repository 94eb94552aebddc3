package org.bandeng.ticket;

import org.bandeng.chinese.Markup;
import org.bandeng.community.ParkingDetails;
import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.nlu.privacy.ParkingReader;
import org.jspecify.annotations.Nullable;

/**
 * The data needed to open a ticket.
 *
 * @param words the resident's first message, which may become a training example
 * @param place null if the place is not in the directory
 * @param urgent whether somebody must go at once
 * @param today whether it cannot wait for the next working day; false if it is urgent
 * @param aboutCompany whether it is a complaint about the property company; {@link TicketService} finds that out
 */
public record NewTicket(
        ResidentId resident,
        String category,
        String title,
        String summary,
        String words,
        @Nullable PlaceId place,
        String placeText,
        boolean urgent,
        boolean today,
        boolean aboutCompany) {

    public NewTicket {
        summary = Markup.strip(summary);
        words = Markup.strip(words);
        placeText = Markup.strip(placeText);
        today = today && !urgent;
    }

    public NewTicket(
            ResidentId resident,
            String category,
            String title,
            String summary,
            String words,
            @Nullable PlaceId place,
            String placeText,
            boolean urgent,
            boolean today) {
        this(resident, category, title, summary, words, place, placeText, urgent, today, false);
    }

    NewTicket forAnyDay() {
        return new NewTicket(resident, category, title, summary, words, place, placeText, urgent, false, aboutCompany);
    }

    NewTicket asComplaint(boolean complaint) {
        return new NewTicket(resident, category, title, summary, words, place, placeText, urgent, today, complaint);
    }

    /** Creates an emergency or an ordinary ticket. */
    public NewTicket(
            ResidentId resident,
            String category,
            String title,
            String summary,
            String words,
            @Nullable PlaceId place,
            String placeText,
            boolean urgent) {
        this(resident, category, title, summary, words, place, placeText, urgent, false);
    }

    /** Reads the plate, bay and charger that the report names. */
    ParkingDetails parking() {
        String report = summary.contains(words) ? summary : summary + " " + words;
        return ParkingReader.read(report).replacedBy(ParkingReader.read(placeText, report));
    }
}
