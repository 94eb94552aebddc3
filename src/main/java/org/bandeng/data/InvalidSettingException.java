package org.bandeng.data;

/** Thrown for a setting's value that has the right type, but is not allowed. */
public final class InvalidSettingException extends IllegalArgumentException {

    private final transient BilingualText rule;

    /** Takes the rule that the value breaks, without a full stop. */
    public InvalidSettingException(BilingualText rule) {
        super(rule.english());
        this.rule = rule;
    }

    public BilingualText rule() {
        return rule;
    }
}
