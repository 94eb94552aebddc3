package org.bandeng.conversation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bandeng.dialog.NotificationTexts;
import org.bandeng.dialog.ReplyPart;
import org.bandeng.interpreter.english.EnglishPlaces;
import org.bandeng.interpreter.english.Translation;

/** Puts the finished reply of an English turn into English. What has no translation stays Chinese, and the reply says so. */
public record EnglishReplies(MessageContext context) {

    /** In the table of translations, it stands for a line that is left out. */
    private static final String NOTHING = "-";

    /** An English line may name an estate or a repairer in Chinese, but does not end so. */
    private static final Pattern CHINESE_LINE =
            Pattern.compile("(?m)\\p{IsHan}.*[。？！：]$|^[^a-z\\n]*\\p{IsHan}[^a-z\\n]*$");

    public TurnResult applyTo(TurnResult result) {
        if (!context.isEnglish()) {
            return result;
        }
        // A link would send its Chinese words, and a translated promise only says how to ask for news.
        List<ReplyPart> parts = result.without(ReplyPart.Kind.LINKS).parts().stream()
                .map(part -> (part.is(ReplyPart.Kind.PROMISE) ? ReplyPart.Kind.ADVICE : part.kind())
                        .of(translated(part.text())))
                .filter(part -> !part.text().isEmpty())
                .toList();
        Stream<ReplyPart> excuse = Stream.of(ReplyPart.Kind.ADVICE.of(context.render("english-untranslated", Map.of())))
                .filter(any -> parts.stream()
                        .anyMatch(part -> !part.is(ReplyPart.Kind.DANGER)
                                && CHINESE_LINE.matcher(part.text()).find()));
        Map<String, String> choices = new LinkedHashMap<>(result.choices());
        choices.replaceAll((id, caption) -> translated(caption));
        return result.withParts(Stream.concat(parts.stream(), excuse).distinct().toList())
                .withChoices(choices);
    }

    private String translated(String text) {
        NotificationTexts texts = context.release().notices();
        EnglishPlaces places = new EnglishPlaces(texts, context.directory());
        return text.lines()
                .map(line -> Translation.of(texts).of(line, places::toEnglish).orElse(line))
                .filter(line -> !line.equals(NOTHING))
                .collect(Collectors.joining("\n"));
    }
}
