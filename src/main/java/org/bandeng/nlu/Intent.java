package org.bandeng.nlu;

/** The intent of a message, independent of its category. */
public enum Intent {
    /** Reports a problem that needs action. */
    REPORT("报事"),
    /** Asks for information. */
    QUESTION("提问"),
    /** Asks to talk to staff. */
    PERSON("找工作人员"),
    /** Asks for the status of a ticket, or urges it. */
    PROGRESS("问进度、催办"),
    /** Says that the reported problem is gone. */
    DONE("说已经好了"),
    /** Withdraws a report or stops the dialog. */
    CANCEL("撤回、不报了"),
    /** Says that a resolved problem is not fixed. */
    UNDONE("说办好了其实没好"),
    /** Corrects an earlier message. */
    CORRECT("更正刚才说的"),
    /** Gives the home address. */
    ADDRESS("说住在哪里"),
    /** Adds information to a report. */
    ADD("补充刚才说的事"),
    /** Thanks, or a good-bye. */
    THANKS("道谢、告别"),
    /** Small talk. */
    CHATTER("闲聊");

    private final String title;

    Intent(String title) {
        this.title = title;
    }

    /** Returns the name shown to people and to the language model, such as 更正刚才说的. */
    public String title() {
        return title;
    }
}
