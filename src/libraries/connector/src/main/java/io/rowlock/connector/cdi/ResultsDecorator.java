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
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Splits the results of the application's methods where no channel of the connector does, and shows them to its {@link EarlyAcks}. */
@ApplicationScoped
public class ResultsDecorator implements PublisherDecorator {

    @Inject
    @Any
    RowlockConnector connector;

    @Inject
    ApplicationBeans beans;

    @Inject
    InMemoryChannels inMemory;

    @Override
    public Multi<? extends Message<?>> decorate(
            Multi<? extends Message<?>> messages, List<String> channels, boolean isConnector) {
        Multi<? extends Message<?>> watched = messages;
        if (!isConnector && !channels.isEmpty()) {
            String first = channels.get(0);
            boolean splits = channels.stream().allMatch(channel -> inMemory.splits(channel, beans.signatures()));
            if (splits || beans.signatures().outgoingMethods(first).stream().anyMatch(ResultShapes::isCollected)) {
                watched = Results.splitAll(first, messages, splits);
            }
            if (inMemory.has(first)) {
                watched = watched.invoke(inMemory::sent);
            }
        }
        for (String channel : isConnector ? List.<String>of() : channels) {
            watched = connector.earlyAcks().watch(channel, watched);
        }
        return watched;
    }
}
