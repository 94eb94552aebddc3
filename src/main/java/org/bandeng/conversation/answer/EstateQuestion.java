package org.bandeng.conversation.answer;

import java.util.List;
import java.util.stream.Stream;
import org.bandeng.community.Owner;
import org.bandeng.community.Place;
import org.bandeng.conversation.MessageContext;
import org.bandeng.knowledge.Enquiry;
import org.bandeng.knowledge.NamedOwners;
import org.jspecify.annotations.Nullable;

/**
 * A question with and without the estate that it names. A company's fee table does not name the estate, and a table for several
 * estates has a row under each name, so both wordings are needed.
 *
 * @param asked as the resident has written it
 */
record EstateQuestion(Enquiry asked, Enquiry bare) {

    /** The 那 and 呢 of 那金水湾呢. */
    private static final int LONGEST_FILLER = 2;

    static EstateQuestion of(Enquiry asked, MessageContext context) {
        NamedOwners names = new NamedOwners(context.release(), context.owners());
        String words = names.withoutEstate(asked.words());
        String earlier = names.withoutEstate(asked.earlier());
        boolean sameForOtherEstate = asked.isFollowUp()
                && !words.equals(asked.words())
                && words.codePoints().filter(Character::isLetter).count() <= LONGEST_FILLER;
        return new EstateQuestion(
                asked,
                sameForOtherEstate
                        ? new Enquiry(earlier, "", asked.ticket())
                        : new Enquiry(words, earlier, asked.ticket()));
    }

    /** Returns the question with an estate's name in front. */
    Enquiry naming(String estate) {
        return bare.isFollowUp()
                ? new Enquiry(bare.words(), estate + bare.earlier(), bare.ticket())
                : new Enquiry(estate + bare.words(), "", bare.ticket());
    }

    /** Returns the wordings that an owner's FAQ entry may have. Only an estate's own entries name it. */
    List<Enquiry> wordingsFor(Owner owner, @Nullable Place estate) {
        if (estate == null || owner.estate() == null) {
            return List.of(bare);
        }
        Stream<Enquiry> byAlias = estate.aliases().stream().map(this::naming);
        return Stream.concat(Stream.of(bare, naming(estate.name())), byAlias).toList();
    }
}
