package org.bandeng.nlu;

/** What a resident wants with a message, whatever it is about. */
public enum Intent {
    /** Something is wrong, missing or bothers them, and somebody should do something. */
    REPORT("报事"),
    /** They want to know something; nothing is to be repaired. */
    QUESTION("提问"),
    /** They want to talk to a human being. */
    PERSON("找工作人员"),
    /** They ask how something stands that they reported, or hurry it. */
    PROGRESS("问进度、催办"),
    /** What they reported is over: nobody need come. */
    DONE("说已经好了"),
    /** They take back what they reported, or do not want to go on. */
    CANCEL("撤回、不报了"),
    /** It was said to be done, and is not. */
    UNDONE("说办好了其实没好"),
    /** They correct what they said before. */
    CORRECT("更正刚才说的"),
    /** They tell where they live. */
    ADDRESS("说住在哪里"),
    /** They add something to what they reported. */
    ADD("补充刚才说的事"),
    /** Thanks, or a good-bye. */
    THANKS("道谢、告别"),
    /** Small talk. */
    CHATTER("闲聊");

    private final String title;

    Intent(String title) {
        this.title = title;
    }

    /** What it is called for people, and for a language model: 更正刚才说的. */
    public String title() {
        return title;
    }
}
