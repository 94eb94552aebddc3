package org.bandeng.interpreter.reading;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bandeng.interpreter.KnownTicket;
import org.bandeng.interpreter.Message;
import org.bandeng.interpreter.Situation;
import org.bandeng.interpreter.command.Command;
import org.bandeng.interpreter.command.GeneralCommand;
import org.bandeng.interpreter.command.JobSteps;

/** Reads assignees' commands, tapped or typed, such as 接单 or 办结 1013 换了灯泡, and the code that links an account. */
final class WorkCommandReader {

    /** The id of a tapped choice: work:ACTION:TICKET. */
    private static final Pattern TAPPED =
            Pattern.compile("work:(accept|decline|start|resolve|explain|hand-over):([0-9]{2,15})");

    private static final Pattern LINK_CODE =
            Pattern.compile("(?:绑定|邀请码)(?:[:：\\s]*([A-Za-z2-9]{4}[-— ]?[A-Za-z2-9]{4}))?");

    private static final Pattern HAND_OVER = Pattern.compile("转给(?:[老小]\\p{IsHan}|\\p{IsHan}师傅)吧?");
    private static final Pattern UP_OR_BACK = Pattern.compile("(?:(?<up>往?上报)|撤回|撤销(?:办结)?) ?(?<number>[0-9]{4,9})?");

    private static final Map<String, String> ACTIONS = actionsByWord();

    /** Command words that residents do not use with another meaning. */
    private static final Set<String> UNAMBIGUOUS_WORDS =
            Set.of("我的任务", "待办", "我的单", "接单", "退回", "退单", "转派", "转单", "写进展", "等居民", "等配件", "等别的单位", "等厂家", "办结");

    /**
     * Matches 办结; 办结 1013 换了灯泡; 办结，换了灯泡. A number with a unit is not a ticket number. Ticket numbers have at least four
     * digits, and so long a number can only be a room, a date or an amount: 1013楼道 names no floor.
     */
    static final Pattern COMMAND = Pattern.compile(
            """
            (?<word>%s)了?(?:
              [\\s:：,，。]*(?:编号|工单号?|单号)?[\\s:：\\#＃]*
              (?<number>\\d{4,15}+|\\d{2,3}+(?![-.号楼栋幢层单月日点天个分小件]))
              (?!\\d|室(?![内外])|户(?!外)|[年米元块]|[-.]\\d+[-.米元块])
              (?:[-.]|号(?:工?单(?!元))?)?[\\s:：,，。、]*(?<told>.{0,300})
              |[\\s:：,，。]+(?<words>\\S.{0,299}))?""".formatted(String.join("|", ACTIONS.keySet())),
            Pattern.DOTALL | Pattern.COMMENTS | Pattern.UNICODE_CHARACTER_CLASS);

    private WorkCommandReader() {}

    private static Map<String, String> actionsByWord() {
        Map<String, String> actions = new LinkedHashMap<>();
        BiConsumer<String, List<String>> add = (action, words) -> words.forEach(word -> actions.put(word, action));
        add.accept("list", List.of("我的任务", "任务", "待办", "我的单"));
        add.accept("accept", List.of("接单", "我接", "我来"));
        add.accept("decline", List.of("退回", "退单"));
        add.accept("hand-over", List.of("转派", "转给别人", "转单"));
        add.accept("start", List.of("开始", "出发", "开始办", "接着办"));
        add.accept("note", List.of("进展", "写进展"));
        add.accept("wait-resident", List.of("等居民"));
        add.accept("wait-parts", List.of("等配件"));
        add.accept("wait-office", List.of("等别的单位", "等单位"));
        add.accept(JobSteps.WAIT_CONTRACTOR, List.of("等厂家"));
        add.accept("resolve", List.of("办结", "办好了", "完成", "修好了"));
        add.accept("explain", List.of("办不了", "不能办"));
        return actions;
    }

    /** Returns empty if the message is no such command. For senders who are not staff, the words have no special meaning. */
    static Optional<Command> read(Message message, Situation situation) {
        Matcher code = LINK_CODE.matcher(message.text());
        if (code.matches()) {
            return Optional.of(new GeneralCommand.LinkAccount(Objects.requireNonNullElse(code.group(1), "")
                    .replace('—', '-')
                    .replace(' ', '-')));
        }
        if (!situation.sender().staff()) {
            return Optional.empty();
        }
        Matcher tapped = TAPPED.matcher(message.tap());
        if (tapped.matches()) {
            return Optional.of(new GeneralCommand.Work(tapped.group(1), tapped.group(2), "", true));
        }
        Matcher typed = COMMAND.matcher(message.text());
        return onCard(message, situation)
                .or(() -> typed.matches() ? typed(typed, situation) : aboutOwnJob(message.text(), situation));
    }

    /** The id of a link under a job's card is the ticket's number. */
    private static Optional<Command> onCard(Message message, Situation situation) {
        return JobSteps.TAPPABLE.stream()
                .filter(step -> message.tap().matches("[0-9]{4,9}")
                        && message.text().equals(situation.texts().render("caption-" + step, Map.of())))
                .findFirst()
                .map(step -> new GeneralCommand.Work(step, message.tap(), "", true));
    }

    /** Colleagues also withdraw their own reports, and report what they see with 上报. So these words need a job that they fit. */
    private static Optional<Command> aboutOwnJob(String text, Situation situation) {
        if (situation.jobs().stream().anyMatch(KnownTicket::isOpen)
                && HAND_OVER.matcher(text).matches()
                && !situation.isAskedBy("work")) {
            return Optional.of(new GeneralCommand.Work(JobSteps.HAND_OVER, "", text, true));
        }
        Matcher typed = UP_OR_BACK.matcher(text);
        if (!typed.matches()) {
            return Optional.empty();
        }
        boolean up = typed.group("up") != null;
        String number = typed.group("number");
        boolean several =
                up && situation.jobs().stream().filter(KnownTicket::isOpen).count() > 1;
        if (number == null && (several || situation.dialogQuestion().isPresent())) {
            return Optional.empty();
        }
        return situation.tickets().stream()
                .filter(ticket -> number == null || ticket.number().equals(number))
                .limit(number == null ? 1 : 2)
                .filter(ticket -> ticket.isAssigned() && ticket.isOpen() == up && (number != null || ticket.isInTalk()))
                .findFirst()
                .map(job -> new GeneralCommand.Work(up ? JobSteps.ESCALATE : JobSteps.UNDO, job.number(), "", true));
    }

    private static Optional<Command> typed(Matcher typed, Situation situation) {
        String action = Objects.requireNonNull(ACTIONS.get(typed.group("word")));
        if (typed.group("number") != null) {
            return Optional.of(new GeneralCommand.Work(
                    action, typed.group("number"), typed.group("told").strip(), true));
        }
        boolean certain = UNAMBIGUOUS_WORDS.contains(typed.group("word"));
        String words = Objects.requireNonNullElse(typed.group("words"), "").strip();
        // The model finds the job that a bare 修好了 means, and the bot then asks once.
        // It also finds the one of several jobs that waits for a contractor, which the script cannot ask about.
        if ((!certain && action.equals(JobSteps.RESOLVE))
                || (action.equals(JobSteps.WAIT_CONTRACTOR)
                        && situation.jobs().stream().filter(KnownTicket::isOpen).count() > 1)) {
            return Optional.empty();
        }
        // 办不了 may also answer a question, and 开始 may begin any sentence.
        return (words.isEmpty() ? situation.isAskedBy("work") : !certain)
                ? Optional.empty()
                : Optional.of(new GeneralCommand.Work(action, "", words, certain));
    }
}
