package org.bandeng.interpreter.clause;

import java.util.List;
import java.util.Optional;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.dialog.RatingParser;
import org.bandeng.dialog.YesNo;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.interpreter.english.EnglishWords;

/** Reads what a resident says about finished work. */
public record Verdict(Clause said) {

    /** The letters around a set phrase that say nothing of their own, as in 以后不要再问我了. */
    private static final int LONGEST_FILLER = 5;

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

    /** Returns whether the other clauses only thank. Without punctuation, a fault may stand in the same one: 不评了还没好. */
    public boolean onlyDeclinesRating() {
        return !said.statesFault()
                && !said.has(Cue.PERSISTS)
                && !said.has(Cue.NOT_YET)
                && said.parts().stream()
                        .allMatch(part -> declines(part) || (part.has(Cue.THANKS) && part.length() <= LONGEST_FILLER));
    }

    /** Returns whether the words speak of giving a rating: 我想打个分. */
    public boolean asksToRate() {
        return RatingParser.asksForOne(said.text());
    }

    private static boolean declines(Clause part) {
        if (part.message().isEnglish()) {
            EnglishWords english = new EnglishWords(
                    part.situation().texts(), part.message().reader().directory());
            return english.has("no-rating", part.text())
                    && english.without(part.text(), "no-rating", "opening", "courtesy")
                                    .words()
                                    .size()
                            <= 2;
        }
        return part.cues()
                .of(Cue.NO_RATING)
                .anyMatch(found -> part.length() - (found.to() - found.from()) <= LONGEST_FILLER);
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
