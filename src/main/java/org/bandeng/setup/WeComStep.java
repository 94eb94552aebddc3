package org.bandeng.setup;

import lombok.RequiredArgsConstructor;
import org.bandeng.community.StaffContacts;
import org.bandeng.wechat.wecom.WeComApi;
import org.bandeng.wechat.wecom.WeComApp;
import org.bandeng.wechat.wecom.WeComException;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/** Finds out whether 企业微信 works. The step is optional, so it is open only if an app was entered and fails. */
@Component
@RequiredArgsConstructor
public class WeComStep {

    private static final String PAGE = "/inbox/setup/wecom";

    private final WeComApp app;
    private final WeComApi api;
    private final StaffContacts contacts;

    public Mono<Step> check() {
        return Mono.justOrEmpty(app.credentials())
                .filter(any -> app.isReal())
                .flatMap(api::check)
                .flatMap(name -> contacts.withWeCom().count())
                .map(people -> Step.of("wecom", true, people, PAGE))
                .onErrorReturn(WeComException.class, Step.of("wecom", false, "", PAGE))
                .defaultIfEmpty(Step.of("wecom", true, "", PAGE).settledBy("unused"));
    }
}
