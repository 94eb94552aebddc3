package org.bandeng.wechat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lombok.RequiredArgsConstructor;
import org.bandeng.conversation.JoinOffer;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.interpreter.command.JobChoice;
import org.bandeng.interpreter.command.JobSteps;
import org.bandeng.interpreter.command.Repair;
import org.bandeng.notification.NoticeSource;
import org.bandeng.wechat.webhook.PassiveReply;
import org.springframework.stereotype.Component;

/**
 * Makes the repairs under a receipt, the steps under a job's card, the choices under a note or a quote, the offers of 另一件事, 一起关注 and 转给居民, and the answers to an invitation tappable, just before the text leaves for WeChat. Nothing that is stored holds this markup.
 *
 * <p>A tap arrives as a text with the link's id in {@code bizmsgmenuid}. WeChat does not document such links.
 */
@Component
@RequiredArgsConstructor
public class RepairLinks {

    private static final Pattern TICKET = Pattern.compile("编号 ?([0-9]{4,9})");

    /** Other characters would need an escaping in the address, and WeChat is not known to undo any. */
    private static final Pattern SAFE = Pattern.compile("[\\p{L}0-9]{1,20}");

    /** The lists whose first wording becomes a link wherever a text quotes it. */
    private static final List<String> QUOTED =
            List.of(Repair.OTHER_MATTER, JoinOffer.COMMAND, "meeting-coming", "meeting-not-coming");

    /** The link hides the number that tells a colleague's notes apart. */
    private static final Pattern PASS_ON = Pattern.compile("(?<=回复“)(转给居民)([0-9]{4,9})-[0-9]{1,6}(?=”)");

    private static final Pattern WITH_REFERENCE = Pattern.compile("(.+?)(" + JobChoice.REFERENCE + ")");

    private final WeChatProperties properties;
    private final NoticeSource texts;

    public String addTo(String text) {
        return properties.replyLinks() ? addTo(text, texts.notices()) : text;
    }

    /** Only a line of nothing but the office's own words gets links. A text without room for them stays as it is. */
    static String addTo(String text, NotificationTexts texts) {
        Set<String> captions = Stream.concat(
                        Stream.of(Repair.values()).map(repair -> repair.caption(texts)),
                        Stream.of(
                                        JobSteps.TAPPABLE.stream(),
                                        Stream.of(JobChoice.values()).map(JobChoice::action),
                                        Stream.of("quote-yes", "quote-no"))
                                .flatMap(names -> names)
                                .map(name -> texts.render("caption-" + name, Map.of())))
                .filter(SAFE.asMatchPredicate())
                .collect(Collectors.toSet());
        List<String> quoted = QUOTED.stream()
                .flatMap(list -> texts.words(list).words().stream().limit(1))
                .filter(words -> SAFE.matcher(words).matches() && text.contains("“" + words + "”"))
                .toList();
        if (quoted.isEmpty()
                && !PASS_ON.matcher(text).find()
                && captions.stream().noneMatch(text::contains)) {
            return text;
        }
        String id = ticketIn(text);
        // Two links with one caption would send words to the wrong resident.
        String passOn = link("$0", "$2", PASS_ON.matcher(text).results().count() > 1 ? "$1$2" : "$1");
        String linked = Stream.of(text.split("\n", -1))
                .map(line -> {
                    Matcher choice = WITH_REFERENCE.matcher(line);
                    boolean refers = choice.matches();
                    List<String> words = List.of((refers ? choice.group(1) : line).split(Repair.SEPARATOR, -1));
                    return captions.containsAll(words)
                            ? links(words, refers ? choice.group(2) : id)
                            : quoted.stream()
                                    .reduce(
                                            line,
                                            (rest, each) -> rest.replace(
                                                    "“" + each + "”", "“" + links(List.of(each), id) + "”"));
                })
                .map(line -> PASS_ON.matcher(line).replaceAll(passOn))
                .collect(Collectors.joining("\n"));
        return linked.getBytes(StandardCharsets.UTF_8).length <= PassiveReply.MAX_BYTES ? linked : text;
    }

    /** The id is the ticket's number, so that a tap on an old receipt finds it. With 0, the bot asks which is meant. */
    private static String ticketIn(String text) {
        List<String> numbers = TICKET.matcher(text)
                .results()
                .map(number -> number.group(1))
                .distinct()
                .toList();
        return numbers.size() == 1 ? numbers.get(0) : "0";
    }

    private static String links(List<String> words, String id) {
        return words.stream().map(each -> link(each, id, each)).collect(Collectors.joining(Repair.SEPARATOR));
    }

    private static String link(String words, String id, String caption) {
        return "<a href=\"weixin://bizmsgmenu?msgmenucontent=%s&msgmenuid=%s\">%s</a>".formatted(words, id, caption);
    }
}
