package org.bandeng.inbox;

import lombok.RequiredArgsConstructor;
import org.bandeng.account.StaffUser;
import org.bandeng.community.StaffRepository;
import org.bandeng.conversation.correction.CorrectionRepository;
import org.bandeng.ui.Times;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;

/** Lists the corrected messages that the bot goes by. */
@Component
@RequiredArgsConstructor
public class LearnedTurnList {

    private final CorrectionRepository corrections;
    private final AccessService access;
    private final StaffRepository staff;
    private final Times times;

    /** A correction with its author's name and its formatted time. */
    public record Row(CorrectionRepository.Learned correction, String who, String time) {}

    /** Returns the corrections of the messages that the user may read, the latest first. */
    public Flux<Row> visibleTo(StaffUser user) {
        return access.visibilityOf(user)
                .flatMapMany(visibility -> corrections
                        .learned()
                        .collectList()
                        .flatMapIterable(all -> all)
                        .filterWhen(each -> access.isMessageVisible(visibility, each.resident(), each.message())))
                .collectList()
                .flatMapMany(visible -> staff.names()
                        .flatMapIterable(names -> visible.stream()
                                .map(each -> new Row(each, names.getOrDefault(each.staff(), ""), times.show(each.at())))
                                .toList()));
    }
}
