package org.bandeng.notification;

import java.util.Optional;

/** The port for links to pictures, which a text reply cannot show. The residents' pages implement it. */
public interface PictureLinks {

    /** Returns an address that shows the picture without a login; empty if the program has no public address. */
    Optional<String> linkTo(long picture);
}
