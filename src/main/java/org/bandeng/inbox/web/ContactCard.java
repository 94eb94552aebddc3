package org.bandeng.inbox.web;

import java.util.List;
import java.util.regex.Pattern;
import org.bandeng.chinese.PhoneNumber;
import org.bandeng.community.PhoneContacts;
import org.bandeng.inbox.RegisterLookup;
import org.bandeng.nlu.privacy.PersonalData;
import org.jspecify.annotations.Nullable;

/**
 * The header of a conversation.
 *
 * @param phone masked unless {@code editable}
 * @param suggested contact details from the resident's messages that the card lacks
 * @param owner the colleague who is answering the resident; empty if that is nobody or the current user
 */
record ContactCard(
        String name,
        String phone,
        String home,
        String room,
        boolean editable,
        PhoneContacts.ContactDetails suggested,
        String owner) {

    private static final Pattern OWN_NAME = Pattern.compile("(?:我叫|我是|联系人[:：]?)\\s*$");

    /** 我是张阿姨的女儿 and 我叫王师傅来修 name another person. */
    private static final Pattern SOMEBODY_ELSE = Pattern.compile("(?:阿姨|大爷|大妈|奶奶|爷爷|师傅|老师|先生|女士)?[的来去]");

    /** Returns the name on the card, else the registered one; empty if there is neither. */
    public String title(RegisterLookup.@Nullable Home listed) {
        return name.isEmpty() && listed != null ? listed.name() : name;
    }

    /** Finds the latest name and telephone number in a resident's messages. A name counts only if the resident says that it is theirs. */
    static PhoneContacts.ContactDetails suggest(PhoneContacts.ContactDetails known, List<String> messages) {
        String name = "";
        String phone = "";
        for (String message : messages) {
            for (PersonalData.Found found : PersonalData.find(message)) {
                String words = message.substring(found.from(), found.to());
                if (found.kind() == PersonalData.Kind.PHONE) {
                    phone = PhoneNumber.withExtension(words, message.substring(found.to()));
                } else if (found.kind() == PersonalData.Kind.NAME
                        && OWN_NAME.matcher(message.substring(0, found.from())).find()
                        && !SOMEBODY_ELSE.matcher(message.substring(found.to())).lookingAt()) {
                    name = words;
                }
            }
        }
        return new PhoneContacts.ContactDetails(
                known.name().isEmpty() ? name : "", known.phone().isEmpty() ? phone : "");
    }
}
