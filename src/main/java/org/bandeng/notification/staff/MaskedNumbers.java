package org.bandeng.notification.staff;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import lombok.RequiredArgsConstructor;
import org.bandeng.community.PhoneContacts;
import org.bandeng.community.PhoneContacts.ContactDetails;
import org.bandeng.community.ResidentId;
import org.bandeng.notification.PendingMessage;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Keeps a resident's telephone number out of stored messages. A message is stored with the masked number, which is completed only
 * for sending. So neither a copy of the database nor the recipient's conversation in the inbox shows it.
 */
@Component
@RequiredArgsConstructor
public class MaskedNumbers {

    private static final String PHONE = "phone";
    private static final String OWNER = "phone.of";

    private final PhoneContacts contacts;

    /** Returns the values of {@code name} and {@code phone} for a message whose recipient may call the resident. */
    public static Map<String, String> factsOf(ResidentId resident, ContactDetails contact) {
        return Map.of("name", contact.name(), PHONE, contact.masked(), OWNER, String.valueOf(resident.value()));
    }

    /** Returns the message with the whole number. A number that has been erased since stays masked. */
    public Mono<PendingMessage> complete(PendingMessage message) {
        return Mono.justOrEmpty(message.facts().get(OWNER))
                .flatMap(owner -> contacts.contact(new ResidentId(Long.parseLong(owner))))
                .map(ContactDetails::phone)
                .filter(phone -> !phone.isEmpty())
                .map(phone -> withNumber(message, phone))
                .defaultIfEmpty(message);
    }

    /** Masks the number again in what was sent for a message. A card may have cut it, so any long run of digits counts. */
    public static String maskedIn(String sent, PendingMessage stored) {
        return stored.facts().containsKey(OWNER)
                ? sent.replaceAll(
                        "[0-9]{7,}", Matcher.quoteReplacement(stored.facts().getOrDefault(PHONE, "")))
                : sent;
    }

    private static PendingMessage withNumber(PendingMessage message, String phone) {
        Map<String, String> facts = new HashMap<>(message.facts());
        String masked = String.valueOf(facts.put(PHONE, phone));
        return message.withFacts(facts).withText(message.text().replace(masked, phone));
    }
}
