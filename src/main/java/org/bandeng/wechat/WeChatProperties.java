package org.bandeng.wechat;

import java.net.URI;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the official account, in the environment. {@link WeChatAccount} has the credentials that are in use.
 *
 * @param appId empty for an account that is entered in the browser; until then the application is a sandbox
 * @param encodingAesKey 43 characters; empty for plain mode
 * @param previousToken also accepted during token rotation; may be empty
 * @param previousEncodingAesKey also accepted during key rotation; may be empty
 * @param pageBaseUrl the base URL for web sign-in
 * @param compatible whether to accept unencrypted messages although an AES key is set
 * @param maxClockSkew the allowed difference between a call's timestamp and our clock
 * @param maxBody the body size limit, far above any real message
 * @param replyWithin after this time the call is acknowledged and the reply is pushed; WeChat gives up after 5 s
 * @param storeWithin the further time to store such a call in the database; after that it is kept on disk
 * @param callTimeout the timeout of one API call
 * @param replyLinks whether the repairs under a receipt are links
 */
@ConfigurationProperties("bandeng.wechat")
public record WeChatProperties(
        @DefaultValue("") String appId,
        @DefaultValue("") String secret,
        @DefaultValue("") String token,
        @DefaultValue("") String encodingAesKey,
        @DefaultValue("") String previousToken,
        @DefaultValue("") String previousEncodingAesKey,
        @DefaultValue("https://api.weixin.qq.com") URI apiBaseUrl,
        @DefaultValue("https://open.weixin.qq.com") URI pageBaseUrl,
        @DefaultValue("false") boolean compatible,
        @DefaultValue("10m") Duration maxClockSkew,
        @DefaultValue("64KB") DataSize maxBody,
        @DefaultValue("4500ms") Duration replyWithin,
        @DefaultValue("300ms") Duration storeWithin,
        @DefaultValue("8s") Duration callTimeout,
        @DefaultValue("true") boolean replyLinks) {

    /** Omits the secrets, so that they are not logged by mistake. */
    @Override
    public String toString() {
        return "WeChatProperties[appId=" + appId + ", apiBaseUrl=" + apiBaseUrl + "]";
    }
}
