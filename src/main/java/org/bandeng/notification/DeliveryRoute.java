package org.bandeng.notification;

/**
 * The channel and template for sending a message.
 *
 * @param templateId WeChat's template id; empty if none is needed
 */
public record DeliveryRoute(Channel channel, String templateId) {

    /** The route for customer-service messages. */
    public static final DeliveryRoute SERVICE = new DeliveryRoute(Channel.SERVICE, "");
}
