package org.bandeng.inbox.web;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.bandeng.inbox.NoteRepository;
import org.jspecify.annotations.Nullable;

/**
 * A note, a message, or automatic notices that follow each other and are folded together.
 *
 * @param messages empty for a note
 */
record ThreadItem(Instant at, List<ThreadLine> messages, NoteRepository.@Nullable Note note) {

    /** Returns the items of a conversation, oldest first. */
    static List<ThreadItem> of(List<ThreadLine> messages, List<NoteRepository.Note> notes) {
        List<ThreadItem> items = new ArrayList<>();
        Stream.concat(
                        messages.stream().map(each -> new ThreadItem(each.line().at(), List.of(each), null)),
                        notes.stream().map(note -> new ThreadItem(note.at(), List.of(), note)))
                .sorted(Comparator.comparing(ThreadItem::at))
                .forEachOrdered(item -> {
                    int last = items.size() - 1;
                    if (last >= 0 && item.isFolded() && items.get(last).isFolded()) {
                        items.set(last, items.get(last).followedBy(item));
                    } else {
                        items.add(item);
                    }
                });
        return items;
    }

    public boolean isFolded() {
        return !messages.isEmpty() && messages.get(0).line().author().equals("system");
    }

    /** Returns the delivery status of the last notice that has not arrived, so that folding hides no failure; else an empty string. */
    public String undelivered() {
        return messages.stream()
                .filter(ThreadLine::canResend)
                .map(each -> each.line().delivery())
                .reduce("", (earlier, later) -> later);
    }

    public ThreadLine last() {
        return messages.get(messages.size() - 1);
    }

    private ThreadItem followedBy(ThreadItem later) {
        return new ThreadItem(
                at, Stream.concat(messages.stream(), later.messages.stream()).toList(), null);
    }
}
