package org.bandeng.interpreter.clause;

import java.util.Optional;
import org.bandeng.interpreter.Message;
import org.bandeng.nlu.MatterKind;
import org.bandeng.nlu.question.EverydayQuestions;

/** Reads whether words must be kept from the property company. */
public final class Secrecy {
    /** So many letters hold 我要去社区投诉物业, but not what somebody has done. */
    private static final int BARE_THREAT = 10;

    /** So many letters hold 再不来修, but no demand. */
    private static final int BARE_CONDITION = 6;

    private Secrecy() {}

    /** Words whose category staff have corrected are what staff say. */
    public static MatterKind kindOf(Clause words) {
        return words.message()
                .analyses()
                .once(words, Secrecy.class, () -> words.isTaught() ? MatterKind.JOB : learnedKind(words));
    }

    /** In a short message, a fault and its address can outweigh the accusation after them, so the later clauses are also read alone. */
    private static MatterKind learnedKind(Clause words) {
        Message message = words.message();
        String text = withoutThreats(words);
        MatterKind whole = MatterKind.of(message.reader().mask(text), message.analyses());
        // A new fault without an address would get no ticket of its own, and one clause is too little to risk that.
        boolean keepsRepair =
                words.hasAddress() || !words.situation().reported().isEmpty();
        if (whole.isPrivate() || !keepsRepair || new Sentences(words).isLetter()) {
            return whole;
        }
        return words.parts().stream()
                .dropWhile(part -> !part.statesFault())
                .filter(part -> text.contains(part.text()) && !part.statesFault() && !part.hasAddress())
                // The word for a complaint may be denied, and has rules of its own.
                .filter(part -> !part.has(Cue.COMPLAINT))
                .map(part -> MatterKind.ofPiece(message.reader().mask(part.text()), message.analyses()))
                .filter(MatterKind::isPrivate)
                .findFirst()
                .orElse(whole);
    }

    /** 再不管物业费就别想要了 is a part of the report, and accuses nobody. But 不然就得给他两百 is what the accused has said. */
    private static String withoutThreats(Clause words) {
        String rest = words.text();
        boolean afterCondition = false;
        for (Clause part : words.parts()) {
            boolean condition = part.beginsWith(Cue.OTHERWISE);
            // A comma may stand inside the threat: 再不修，我要投诉物业.
            if ((condition && threatensCompany(part))
                    || (afterCondition && part.has(Cue.COMPLAINT) && part.length() <= BARE_THREAT)) {
                rest = rest.replace(part.text(), "");
            }
            afterCondition = condition;
        }
        return rest;
    }

    private static boolean threatensCompany(Clause part) {
        return part.has(Cue.COMPLAINT)
                || part.situation().isScript("property-mgmt", part::namesThing)
                || part.length() <= BARE_CONDITION;
    }

    public static boolean isPrivate(Clause words) {
        return kindOf(words).isPrivate();
    }

    /** 师傅态度很差 is what a rating is for. */
    public static boolean isPlainRemark(Clause words) {
        Message message = words.message();
        return words.parts().size() == 1
                && !MatterKind.ofRemark(message.reader().mask(words.text()), message.analyses())
                        .isPrivate();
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

    /** Returns whether a message begins with this fault, and it cannot wait. After an accusation, a fault is one of its details. */
    public static boolean opensWithUrgentFault(Clause message, Clause fault) {
        return fault.statesFault()
                && fault.today().isPresent()
                && fault.contains(message.first().text());
    }

    /** 男朋友把我拉黑了 has a word for a fault, but nothing that anybody could repair. Nor has a quarrel or an enquiry. */
    public static boolean tellsOfRepair(Clause words) {
        return words.statesFault()
                && words.possibleCategories()
                        .filter(script ->
                                !script.answersQuestions() && !script.name().equals("neighbour-dispute"))
                        .anyMatch(script -> script.isConcrete() && words.namesThing(script));
    }
}
