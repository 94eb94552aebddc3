package org.bandeng.ticket.routing;

import java.util.List;
import java.util.Set;
import org.bandeng.publishing.FeatureFile;
import org.bandeng.yaml.Problem;

/** Publishes {@code routing.yaml} together with the scripts whose names it uses. */
public final class RoutingFeatureFile implements FeatureFile<Routing> {

    @Override
    public String name() {
        return "routing.yaml";
    }

    @Override
    public Class<Routing> type() {
        return Routing.class;
    }

    @Override
    public Routing defaultValue() {
        return Routing.DEFAULT;
    }

    @Override
    public Routing read(String name, String text, Set<String> categories, List<Problem> problems) {
        return RoutingFile.read(name, text, categories, problems);
    }
}
