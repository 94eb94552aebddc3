package org.bandeng.notification;

/** The port that tells what the official account may send. The WeChat adapter implements it, and answers from memory. */
public interface AccountChannels {

    /** Returns whether the account may use a channel at all. */
    boolean offers(Channel channel);

    /** Returns whether it may send menu messages. */
    boolean offersChoicesToTap();

    /** Returns whether one consent to a subscription template allows any number of notices. */
    boolean isLasting(String templateId);

    /** Returns whether WeChat refuses all customer-service messages for now, as it does while our address is not listed. */
    boolean isRefused();

    /** Returns whether waiting messages go out with passive replies, because nothing can be pushed. */
    default boolean carriesInReplies() {
        return onlyReplies() || isRefused();
    }

    /** Returns whether the account can say something only in reply to a message. */
    default boolean onlyReplies() {
        return !offers(Channel.SERVICE);
    }
}
