package org.bandeng.community;

import java.time.LocalDate;
import java.util.List;

/** The times at which work is done. */
public interface OpeningHours {

    /** Returns a day's hours, in order and without overlaps. */
    List<BusinessCalendar.Hours> hoursOn(LocalDate day);
}
