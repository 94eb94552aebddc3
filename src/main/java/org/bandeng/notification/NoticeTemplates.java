package org.bandeng.notification;

import java.util.List;

/** The port for the account's message templates. The WeChat adapter implements it. */
public interface NoticeTemplates {

    /** Returns the routes for a notice other than the customer-service message, best first. */
    List<DeliveryRoute> routesFor(String notice);
}
