package org.bandeng.community.settings;

import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.CommunityProperties;
import org.bandeng.data.Settings;
import org.springframework.stereotype.Component;

/** What residents are told about the office. Each method returns the value of the moment. */
@Component
@RequiredArgsConstructor
public class OfficeSettings {

    public static final String NAME = "bandeng.community.name";
    public static final String OFFICE = "bandeng.community.office";
    public static final String PHONE = "bandeng.community.phone";

    /** Set when an administrator has said that the shipped opening hours are also those of this office. */
    public static final String HOURS_CONFIRMED = "setup.hours-confirmed";

    /** Set when an administrator has deleted the demo places, or has said that they are the office's own. */
    public static final String DEMO_SETTLED = "setup.demo-settled";

    /** Set while the database holds the sample month, or a part of it. */
    public static final String SAMPLE_MONTH = "setup.sample-month";

    /** A mobile, service or landline number in its usual groups. Hours such as 18:00-8:00 may stand beside it. */
    private static final Pattern PHONE_NUMBER = Pattern.compile(
            "(?<![0-9])(?:\\(?(?:0[0-9]{2,3}|1[3-9][0-9]|400)\\)?[ \\p{Pd}]?)?[0-9]{3,4}[ \\p{Pd}]?[0-9]{4}(?![0-9])");

    private final Settings settings;

    /** Returns the name that residents know, such as 幸福里社区. */
    public String name() {
        return orElse(NAME, CommunityProperties.UNNAMED);
    }

    /** Returns the office that is responsible when a place has none. */
    public String office() {
        return orElse(OFFICE, CommunityProperties.DEFAULT_OFFICE);
    }

    /** Returns the number that residents may call; empty if it is not set. */
    public String phone() {
        return settings.get(facts().settingOf(facts().own().phone()));
    }

    /** Finds the first telephone number in an answer. */
    public static Optional<String> phoneIn(String answer) {
        Matcher number = PHONE_NUMBER.matcher(Normalizer.normalize(answer, Normalizer.Form.NFKC));
        return number.find() ? Optional.of(number.group()) : Optional.empty();
    }

    public OfficeFacts facts() {
        return new OfficeFacts(settings);
    }

    public boolean hasConfirmedHours() {
        return !settings.get(HOURS_CONFIRMED).isEmpty();
    }

    private String orElse(String setting, String fallback) {
        String value = settings.get(setting);
        return value.isEmpty() ? fallback : value;
    }

    /** Returns whether the figures include the invented sample month. */
    public boolean hasSampleMonth() {
        return !settings.get(SAMPLE_MONTH).isEmpty();
    }
}
