package org.bandeng.ticket;

import org.bandeng.community.PlaceId;
import org.bandeng.community.ResidentId;
import org.bandeng.text.Markup;
import org.jspecify.annotations.Nullable;

/**
 * The data needed to open a ticket.
 *
 * @param words the resident's first message, which may become a training example
 * @param place null if the place is not in the directory
 * @param urgent whether somebody must go at once
 */
public record NewTicket(
        ResidentId resident,
        String category,
        String title,
        String summary,
        String words,
        @Nullable PlaceId place,
        String placeText,
        boolean urgent) {

    public NewTicket {
        summary = Markup.strip(summary);
        words = Markup.strip(words);
        placeText = Markup.strip(placeText);
    }
}
