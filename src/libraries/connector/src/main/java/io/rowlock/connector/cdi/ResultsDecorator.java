package io.rowlock.connector.cdi;

import io.rowlock.connector.config.ApplicationBeans;
import io.rowlock.connector.config.ResultShapes;
import io.rowlock.connector.incoming.EarlyAcks;
import io.rowlock.connector.support.Results;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.PublisherDecorator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Splits the results of the application's methods where no channel of the connector does, and shows them to its {@link EarlyAcks}. */
@ApplicationScoped
public class ResultsDecorator implements PublisherDecorator {

    @Inject
    @Any
    RowlockConnector connector;

    @Inject
    ApplicationBeans beans;

    @Override
    public Multi<? extends Message<?>> decorate(
            Multi<? extends Message<?>> messages, List<String> channels, boolean isConnector) {
        Multi<? extends Message<?>> watched = messages;
        if (!isConnector && !channels.isEmpty()) {
            String first = channels.get(0);
            boolean splits = channels.stream().allMatch(this::splitsInMemory);
            if (splits || beans.signatures().outgoingMethods(first).stream().anyMatch(ResultShapes::isCollected)) {
                watched = Results.splitAll(first, messages, splits);
            }
        }
        for (String channel : isConnector ? List.<String>of() : channels) {
            watched = connector.earlyAcks().watch(channel, watched);
        }
        return watched;
    }

    /** A test that replaces the connector with SmallRye's in-memory one receives the messages that would be records. */
    private boolean splitsInMemory(String channel) {
        Config config = ConfigProvider.getConfig();
        Map<String, String> attributes = new HashMap<>();
        for (String name : List.of("connector", "value.serializer", ResultShapes.ATTRIBUTE)) {
            config.getOptionalValue("mp.messaging.outgoing." + channel + "." + name, String.class)
                    .ifPresent(value -> attributes.put(name, value));
        }
        return "smallrye-in-memory".equals(attributes.get("connector"))
                && new ResultShapes(channel, attributes, beans.signatures())
                        .intent()
                        .orElse(false);
    }
}
