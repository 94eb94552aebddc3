package org.bandeng.notification;

import java.util.List;

/** The port for the account's message templates. The WeChat adapter implements it. */
public interface NoticeTemplates {

    /** The name under which a template stands in for every urgent notice that has none of its own. */
    String URGENT = "urgent";

    /** The fact that says on a card what has happened. Its text is the notice {@code label-NOTICE}. */
    String LABEL = "label";

    /** The fact that says more than the ticket's status, and takes its place. Its text is the notice {@code detail-NOTICE}. */
    String DETAIL = "detail";

    /** The fact that names the text of a notice, if that is not the notice's own. The label follows it. */
    String WORDING = "wording";

    /** The fact that allows a detail to quote the note. A card may show on a lock screen. */
    String QUOTABLE = "note.quotable";

    /** The fact that stands before the label and says how pressing a job is, or names the hazard of an alarm. */
    String LABEL_PREFIX = "label.prefix";

    /** The fact that every template message to staff carries, whatever fields the template has. */
    String PLACE = "ticket.place";

    /** The fact that takes the place of the category in the text fields of a message to staff. */
    String GIST = "ticket.gist";

    /** Returns the routes for a notice other than the customer-service message, best first. */
    List<DeliveryRoute> routesFor(String notice);
}
