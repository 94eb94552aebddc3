/** The workbench: the queue, the conversation and the contact card. */
@NamedInterface("web")
@NullMarked
package org.bandeng.inbox.web;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
