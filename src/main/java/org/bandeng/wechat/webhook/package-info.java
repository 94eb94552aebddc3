/** Takes WeChat's calls: signature, decryption, XML and the passive reply. Keeps a call until it is processed. */
@NamedInterface("webhook")
@NullMarked
package org.bandeng.wechat.webhook;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.NamedInterface;
