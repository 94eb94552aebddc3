package org.bandeng.topic.chat;

import java.util.regex.Pattern;
import org.bandeng.dialog.AnswerPatterns;
import org.bandeng.interpreter.QuestionForms;
import org.bandeng.nlu.privacy.PersonalData;

/** Decides which words of a voter are a reason, and whether it can be published. */
final class VoteReasons {

    /** A number that counts nothing is a flat. 我是 introduces a person, unless an opinion follows. */
    private static final Pattern IDENTIFIES = Pattern.compile(
            "(?<![0-9])[0-9]{3,}+(?![元块米户多万个人天瓦平辆年])|[0-9一二三四五六七八九十](?:单元|号楼|[栋幢])|[东西中]户|我是(?!觉得|认为|说|怕|担心|想|真|不|为)");

    /** These are flats even before a word that could count them: 302平时, 三零二. */
    private static final Pattern FLAT = Pattern.compile("[1-9]0[1-9](?![0-9元块])|[一幺二三四五六七八九十][零〇][一幺二三四五六七八九]");

    /** No flat has such a number: 300户, 365天. */
    private static final Pattern AMOUNT = Pattern.compile("[0-9](?:00|[3-9][0-9])(?=[户多天瓦])");

    private static final Pattern ABOUT_THE_VOTE = Pattern.compile("^.{0,4}[点选按投发说打写]错|^错了|改票|改一下|重[新选投]");

    private static final int SHORTEST_ALONE = 4;

    private VoteReasons() {}

    /** Words that name a person or a flat are for the convenor alone. 我家 names none. */
    static boolean isPublic(String words) {
        return PersonalData.find(words).isEmpty()
                && !PersonalData.namesRoom(AMOUNT.matcher(words).replaceAll(""))
                && !FLAT.matcher(words).find()
                && !IDENTIFIES.matcher(words).find();
    }

    /** 刚才点错了 is about the vote itself. */
    static boolean isReason(String words) {
        return !words.isBlank() && !ABOUT_THE_VOTE.matcher(words).find();
    }

    /** Returns whether a message of its own says enough to be a reason, and asks nothing. */
    static boolean standsAlone(String words) {
        return isReason(words)
                && AnswerPatterns.normalize(words).length() >= SHORTEST_ALONE
                && !QuestionForms.isQuestion(words);
    }
}
