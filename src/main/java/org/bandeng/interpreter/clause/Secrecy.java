package org.bandeng.interpreter.clause;

import java.util.Optional;
import org.bandeng.interpreter.Message;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.question.EverydayQuestions;

/** Reads whether words must be kept from the property company. */
public final class Secrecy {
    /** So many letters hold 我要去社区投诉物业, but not what somebody has done. */
    private static final int BARE_THREAT = 10;

    private Secrecy() {}

    /** Words whose category staff have corrected are what staff say. */
    public static MatterKind kindOf(Clause words) {
        Message message = words.message();
        return message.analyses()
                .once(
                        words,
                        Secrecy.class,
                        () -> words.isTaught()
                                ? MatterKind.JOB
                                : MatterKind.of(message.reader().mask(withoutThreats(words)), message.analyses()));
    }

    /** 再不管物业费就别想要了 is a part of the report, and accuses nobody. */
    private static String withoutThreats(Clause words) {
        String rest = words.text();
        boolean afterCondition = false;
        for (Clause part : words.parts()) {
            boolean condition = part.beginsWith(Cue.OTHERWISE);
            // A comma may stand inside the threat: 再不修，我要投诉物业.
            if (condition || (afterCondition && part.has(Cue.COMPLAINT) && part.length() <= BARE_THREAT)) {
                rest = rest.replace(part.text(), "");
            }
            afterCondition = condition;
        }
        return rest;
    }

    public static boolean isPrivate(Clause words) {
        return kindOf(words).isPrivate();
    }

    /** Returns whether the words are too private for a ticket of this category. */
    public static boolean isKeptFrom(Clause words, String category) {
        return kindOf(words).overrules(category);
    }

    /** Returns the script for private words; empty for others, or if the office has deleted it. */
    public static Optional<String> scriptFor(Clause words) {
        return kindOf(words)
                .script()
                .filter(name -> words.situation().scripts().named(name).isPresent());
    }

    /** Returns whether the company would be asked to answer this question. */
    public static boolean isCompanyBusiness(Clause question) {
        return EverydayQuestions.isPropertyBusiness(question.text());
    }

    /** 男朋友把我拉黑了 has a word for a fault, but nothing that anybody could repair. */
    public static boolean tellsOfRepair(Clause words) {
        return words.statesFault()
                && words.possibleCategories().anyMatch(script -> script.isConcrete() && words.namesThing(script));
    }
}
