/** What sets messages to staff apart: a personal link, masked numbers, 企业微信 and the group robot. */
@NamedInterface("staff")
@NullMarked
package org.bandeng.notification.staff;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
