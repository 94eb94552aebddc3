package org.bandeng.notification;

/**
 * One road to a resident.
 *
 * @param templateId the platform's id of the template; empty where none is needed
 */
public record DeliveryRoute(Channel channel, String templateId) {

    /** By customer-service message. */
    public static final DeliveryRoute SERVICE = new DeliveryRoute(Channel.SERVICE, "");
}
