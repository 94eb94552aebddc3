package org.bandeng.interpreter.clause;

import org.bandeng.dialog.NeighbourComplaint;
import org.bandeng.dialog.PlaceMatch;
import org.bandeng.dialog.slot.PlaceWords;
import org.bandeng.interpreter.KnownPlace;

/** Recognizes a message that only names a place: 地下车库, 7号楼1单元一楼那家. It begins a report, and does not say who lives there. */
public final class BarePlace {

    private static final int LONGEST_LANDMARK = 8;

    private BarePlace() {}

    /** Returns whether a clause only says beside what a problem is, such as 6栋门禁旁边. */
    public static boolean isLandmark(Clause clause) {
        return !clause.statesFault()
                && clause.length() <= LONGEST_LANDMARK
                && PlaceWords.endsWithPosition(clause.letters());
    }

    public static boolean isAllOf(Clause said) {
        String text = said.message().analyses().gloss(said.text());
        PlaceChangeReader reader =
                new PlaceChangeReader(new KnownPlace(said.message().reader(), null, ""), "", "");
        // People leave the speaker out: 家在3栋.
        boolean own = PlaceChangeReader.LIVES_THERE.matcher("我" + text).find()
                || (text.contains("我") && !NeighbourComplaint.pointsAtNeighbour(text));
        PlaceMatch place = said.place().lacksEstate() ? said.place().outdoors() : said.place();
        return place.isOne()
                && !own
                && !reader.ownsMistake(text)
                && reader.lettersBeside(NeighbourComplaint.withoutHousehold(text), place) == 0;
    }
}
