package org.bandeng.conversation;

import java.time.Duration;
import java.time.LocalTime;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for conversations.
 *
 * @param stateTtl how long an unfinished dialog can be resumed
 * @param remindAfter the time from an unanswered question to its only reminder, or until a report is registered without its place
 * @param pauseAfter the time from the reminder until the dialog is paused; a draft that is complete enough is registered then
 * @param staffLease the time from the last staff message until the bot answers again
 * @param replyGrace how long a webhook call and its retries may fetch the reply before it is pushed; WeChat stops retrying
 *     after about 15 s
 * @param eraseAfterUnfollow the time from unsubscribing until the resident's data is deleted; subscribing again cancels the
 *     deletion
 * @param rateLimit how many messages of a resident are answered within 20 seconds; emergencies are always answered
 * @param broadcastFrom the earliest time of day for broadcasts, so that they wake nobody
 * @param broadcastUntil the latest time of day for broadcasts; later ones wait until morning
 */
@ConfigurationProperties("bandeng.conversation")
public record ConversationProperties(
        @DefaultValue("30d") Duration stateTtl,
        @DefaultValue("30m") Duration remindAfter,
        @DefaultValue("12h") Duration pauseAfter,
        @DefaultValue("12h") Duration staffLease,
        @DefaultValue("20s") Duration replyGrace,
        @DefaultValue("7d") Duration eraseAfterUnfollow,
        @DefaultValue("20") int rateLimit,
        @DefaultValue("08:00") LocalTime broadcastFrom,
        @DefaultValue("21:00") LocalTime broadcastUntil) {}
