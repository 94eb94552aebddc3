package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bandeng.chinese.EnglishText;
import org.bandeng.chinese.TextPattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.english.EnglishWords;

/** Reads what a resident says about finished work. */
public record Verdict(Clause said) {

    /** With more letters around it, 别再问了 is somebody else's or about something else. */
    private static final int AROUND_SET_PHRASE = 5;

    private static final int HIGHEST_LOW_SCORE = 2;

    /** A refusal that names the survey: 别老让我评价了, 评分就免了吧. */
    private static final TextPattern REFUSES_SURVEY = TextPattern.compile(
            "(?:(?<![特分区个])别|不要|不用|不想|不愿|懒得|拒绝|跳过).{0,5}(?:评价|评分|打分|调查|问卷)|(?:评价|评分|打分|调查|问卷).{0,2}(?:免了|算了|不要|不用|别)");

    /** 不是不想评价, 我没说不评价. */
    private static final TextPattern DENIES_REFUSAL = TextPattern.compile("(?:不是|没说|没有)说?[不别懒拒]");

    /** What may stand around a refusal and says nothing of its own, as in 以后不要再问我了. */
    private static final TextPattern FILLER = TextPattern.compile("以后|这[个次种]|谢谢|[价分我你您们了啦吧啊呀呢请就也都再发给\\P{L}]");

    /** A score, and the comment beside it. */
    public record Rating(int score, String remark) {}

    /**
     * Returns the rating, if there is both a score and a comment.
     *
     * @param bare whether a number without 分 may be a score
     */
    public Optional<Rating> rating(boolean bare) {
        String rated = bare ? RatingParser.withUnit(said.text()) : said.text();
        return RatingParser.parse(rated).stream()
                .mapToObj(score -> new Rating(score, RatingParser.remark(rated)))
                .filter(rating -> !rating.remark().isEmpty())
                .findFirst();
    }

    /**
     * After a resolution the model expects a fault, and finds one in 还没顾上看呢 too. So a clause must be an exact phrase, a fault that persists, or a report.
     * A question mark alone makes it a reproach: 贴个胶带就叫修？
     */
    public boolean saysNotFixed() {
        List<Clause> parts = said.parts().stream()
                .map(part -> part.without("？").without("?"))
                .toList();
        return parts.stream().anyMatch(part -> part.isListed("not-fixed"))
                || (!mayNotKnow(said)
                        && parts.stream()
                                .filter(part -> !part.has(QuestionForms.MARKS))
                                .anyMatch(
                                        part -> (part.has(Cue.PERSISTS) && part.statesFault()) || part.mayBeReport()));
    }

    /** 嗯 还没看呢 begins like a yes, but says that the resident does not know. */
    public boolean isHalfYes() {
        return YesNo.inOwnWords(said.text()) == YesNo.YES
                && said.parts().stream().anyMatch(part -> !part.isYes() && mayNotKnow(part))
                && !saysNotFixed();
    }

    /** What has not happened (没) may be the sender's own check. */
    private static boolean mayNotKnow(Clause clause) {
        return clause.has(Cue.NOT_YET) || AnswerPatterns.isUnknown(clause.text());
    }

    /** Returns whether a clause says that the sender does not want to rate, or to be asked. */
    public boolean declinesRating() {
        return said.parts().stream().anyMatch(Verdict::declines);
    }

    /** Returns whether the words say nothing else. A few characters can be a request: 别问了赶紧来人. */
    public boolean onlyDeclinesRating() {
        if (EnglishText.isIn(said.text())) {
            return Set.of("i", "it", "me", "this", "again", "thanks", "for", "a", "rating", "ratings")
                    .containsAll(english(said)
                            .without(said.text(), "no-rating", "opening", "courtesy")
                            .words());
        }
        String rest = said.text();
        for (Cues.Found found : said.cues().of(Cue.NO_RATING).toList()) {
            rest = rest.replace(found.word(), "");
        }
        return FILLER.replaceAll(REFUSES_SURVEY.replaceAll(rest, ""), "").isEmpty();
    }

    /** Returns whether the words disown the sender's rating, and do not go on to say that the fault remains. */
    public boolean takesRatingBack() {
        return RatingParser.takesBack(said.text(), said.situation().isAskedBy("survey"))
                && said.parts().stream().noneMatch(part -> part.isListed("not-fixed") || part.has(Cue.PERSISTS));
    }

    /** Returns whether the words deny that a good rating was given. */
    public boolean deniesGoodScore() {
        return RatingParser.deniesGoodScore(said.text());
    }

    /** Returns whether the words would be a low rating: 不满意. */
    public boolean isDissatisfied() {
        return RatingParser.parse(said.text()).stream().anyMatch(score -> score <= HIGHEST_LOW_SCORE);
    }

    /** Returns whether the words say which rating is meant instead. */
    public boolean namesNewScore() {
        return RatingParser.namesNewScore(said.text());
    }

    /** Returns whether the words only ask to skip the question. */
    public boolean skips() {
        return said.text().equals("跳过");
    }

    /** Returns whether the words speak of giving a rating: 我想打个分. */
    public boolean asksToRate() {
        return RatingParser.asksForOne(said.text());
    }

    private static boolean declines(Clause part) {
        if (EnglishText.isIn(part.text())) {
            return english(part).has("no-rating", part.text());
        }
        boolean setPhrase = part.cues()
                .of(Cue.NO_RATING)
                .anyMatch(found -> part.length() - found.word().length() <= AROUND_SET_PHRASE);
        return (setPhrase || REFUSES_SURVEY.occursIn(part.text())) && !DENIES_REFUSAL.occursIn(part.text());
    }

    private static EnglishWords english(Clause clause) {
        return new EnglishWords(
                clause.situation().texts(), clause.message().reader().directory());
    }

    /** Returns whether the words can only be a rating, as 2分 and 不满意 are and a bare 2 is not. */
    public boolean isWordedAsRating() {
        return RatingParser.hasUnit(said.text());
    }

    /** Returns whether the words would answer any question. */
    public boolean isBareAnswer() {
        return YesNo.of(said.text()).isAnswer() || AnswerPatterns.ordinal(said.text()) > 0;
    }
}
