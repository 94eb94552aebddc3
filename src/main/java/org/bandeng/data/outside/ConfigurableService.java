package org.bandeng.data.outside;

import java.util.List;

/** An outside service that administrators set up on its page, without a restart. */
public interface ConfigurableService extends OutsideService {

    /** Returns the providers to choose from, with their usual addresses and models. */
    List<ServiceConnection> presets();

    /** Returns whether the server's configuration names the service. Then nothing from the page is used. */
    boolean isSetOnServer();

    /** Returns the name of the stored setting that holds the {@link ServiceConnection}. */
    default String setting() {
        return "setup.service." + name();
    }
}
