package org.bandeng.dialog;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.ReplyPart.Kind;
import org.jspecify.annotations.Nullable;

/** Makes a reply name each ticket and office once, and gives new tickets one receipt. */
public final class TicketMentions {

    private static final String OFFICE = "ticket.office";
    private static final String LINE = "ticket.line";

    /** The number as authors write it, with what it is about in brackets. */
    private static final Pattern NUMBER = Pattern.compile("编号 ?\\{ticket\\.number}(（[^（）]{1,80}）)? ?");

    private static final TextPattern MENTION =
            TextPattern.compile(NUMBER.pattern() + "|\\{ticket\\.office}|\\{ticket\\.line}");
    private static final TextPattern SHOWN_NUMBER = TextPattern.compile("编号 ?([0-9]{1,12})");

    private final NotificationTexts texts;
    private final StringBuilder said = new StringBuilder();
    private String lastOffice = "";

    private TicketMentions(NotificationTexts texts) {
        this.texts = texts;
    }

    /** Names the thing after a ticket's number, because a resident does not know a toilet as 道路井盖下水. */
    static ReplyPart withSubject(ReplyPart part) {
        return part.values().getOrDefault("ticket.subject", "").isEmpty()
                ? part
                : part.worded(part.wording().text().replace("（{ticket.title}）", "（{ticket.subject}）"));
    }

    /** Joins each receipt to the one before it if both begin alike, as with 登记好了, and are about different tickets. */
    static List<ReplyPart> shareReceipts(List<ReplyPart> parts) {
        List<ReplyPart> shared = new ArrayList<>();
        ReplyPart first = null;
        for (ReplyPart part : parts) {
            if (first == null || !beginAlike(first, part)) {
                first = part;
                shared.add(part);
            } else if (shared.get(shared.size() - 1).ticket().equals(first.ticket())
                    && end(first).equals(end(part))) {
                shared.add(withNumberOf(part, shared.remove(shared.size() - 1)));
            } else {
                shared.add(
                        part.worded(part.wording().text().substring(number(part).start())));
            }
        }
        return shared;
    }

    private static boolean beginAlike(ReplyPart first, ReplyPart other) {
        return !first.ticket().equals(other.ticket())
                && opening(first).isPresent()
                && opening(first).equals(opening(other));
    }

    /** Returns the words of a receipt before its number, if they are a clause of their own. */
    private static Optional<String> opening(ReplyPart part) {
        return NUMBER.matcher(part.wording().text())
                .results()
                .findFirst()
                .filter(number -> part.is(Kind.RECEIPT))
                .map(number -> part.worded(part.wording().text().substring(0, number.start()))
                        .text())
                .filter(words -> words.endsWith("，"));
    }

    private static String end(ReplyPart part) {
        return part.worded(part.wording().text().substring(number(part).end())).text();
    }

    private static MatchResult number(ReplyPart part) {
        return NUMBER.matcher(part.wording().text()).results().findFirst().orElseThrow();
    }

    private static ReplyPart withNumberOf(ReplyPart other, ReplyPart receipt) {
        String wording = receipt.wording().text();
        Map<String, String> values = new HashMap<>(receipt.values());
        values.merge("#further", "、" + other.worded(number(other).group()).text(), String::concat);
        int end = number(receipt).end();
        boolean second = !receipt.values().containsKey("#further");
        return new ReplyPart(
                receipt.kind(),
                new Template(second ? wording.substring(0, end) + "{#further}" + wording.substring(end) : wording),
                values);
    }

    /** Puts words such as 这一单 and 他们 for a number or office that has been named, where nothing else can be meant. */
    static List<ReplyPart> nameOnce(List<ReplyPart> parts, NotificationTexts texts) {
        TicketMentions mentions = new TicketMentions(texts);
        List<ReplyPart> shortened = new ArrayList<>();
        for (ReplyPart part : parts) {
            shortened.add(mentions.shorten(part));
        }
        return shortened;
    }

    private ReplyPart shorten(ReplyPart part) {
        String wording = part.wording().text();
        int start = said.length();
        int done = 0;
        Matcher mention = MENTION.matcher(wording);
        while (mention.find()) {
            said.append(part.worded(wording.substring(done, mention.start())).text());
            said.append(shorten(mention, part));
            done = mention.end();
        }
        said.append(part.worded(wording.substring(done)).text());
        return part.kind().of(said.substring(start));
    }

    private String shorten(MatchResult mention, ReplyPart part) {
        String text = part.worded(mention.group()).text();
        String office = part.values().getOrDefault(OFFICE, "");
        boolean named = !office.isEmpty() && office.equals(lastOffice);
        boolean onlyTicket = isOnlyTicket(part.ticket());
        // The category after a number may hold the word 物业, too.
        if (!office.isEmpty() && text.contains(office) && mention.group(1) == null) {
            lastOffice = office;
        }
        if (mention.group().equals("{" + OFFICE + "}")) {
            return named ? texts.render("same-office", Map.of()) : text;
        }
        if (mention.group().equals("{" + LINE + "}")) {
            String line = onlyTicket ? text.replace("编号 " + part.ticket() + "，", "") : text;
            boolean last = mention.end() == part.wording().text().length();
            return (named ? withoutOffice(line, office) : line) + (last && !line.endsWith("。") ? "。" : "");
        }
        return onlyTicket ? texts.render("same-ticket", Map.of()) + newsIn(mention.group(1), part) : text;
    }

    /** The office begins the clause of the deadline. A place before it may begin with the same word. */
    private static String withoutOffice(String line, String office) {
        int at = line.lastIndexOf("，" + office) + 1;
        return at == 0 ? line : line.substring(0, at) + line.substring(at + office.length());
    }

    /** Returns the brackets after a number, unless the reply has said what is in them. */
    private String newsIn(@Nullable String brackets, ReplyPart part) {
        String text = brackets == null ? "" : part.worded(brackets).text();
        return text.isEmpty() || said.indexOf(text.substring(1, text.length() - 1)) >= 0 ? "" : text;
    }

    private boolean isOnlyTicket(String number) {
        return numbersIn(said.toString()).equals(List.of(number));
    }

    /** Returns the numbers of the tickets that a message of ours names. */
    public static List<String> numbersIn(String text) {
        return SHOWN_NUMBER
                .matcher(text)
                .results()
                .map(shown -> shown.group(1))
                .distinct()
                .toList();
    }
}
