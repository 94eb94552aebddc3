package org.bandeng.notification.staff;

import reactor.core.publisher.Mono;

/** The robot in the staff's chat group. It uses no store, so it works while PostgreSQL and Redis are down. */
public interface GroupRobot {

    boolean isConfigured();

    /**
     * Posts a text at once and mentions the people of {@code bandeng.robot.mention}. A long text is shortened. A robot takes 20
     * messages a minute, so put several alerts into one text.
     *
     * @return completes when the robot has taken the text, or at once if no robot is configured; fails if the robot refuses it
     *     or does not answer within ten seconds
     */
    Mono<Void> alert(String text);
}
