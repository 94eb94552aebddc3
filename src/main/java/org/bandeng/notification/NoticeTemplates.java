package org.bandeng.notification;

import java.util.List;

/** The port for the account's message templates. The WeChat adapter implements it. */
public interface NoticeTemplates {

    /** The name under which a template stands in for every urgent notice that has none of its own. */
    String URGENT = "urgent";

    /** The fact that tells notices apart which share a template. Its text is the notice {@code label-NOTICE}. */
    String LABEL = "label";

    /** The fact that stands before the label and says how pressing a job is, or names the hazard of an alarm. */
    String LABEL_PREFIX = "label.prefix";

    /** The fact that every template message to staff carries, whatever fields the template has. */
    String PLACE = "ticket.place";

    /** The fact that takes the place of the category in the text fields of a message to staff. */
    String GIST = "ticket.gist";

    /** Returns the routes for a notice other than the customer-service message, best first. */
    List<DeliveryRoute> routesFor(String notice);
}
