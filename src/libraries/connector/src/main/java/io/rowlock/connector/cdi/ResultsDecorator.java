package io.rowlock.connector.cdi;

import io.rowlock.connector.incoming.EarlyAcks;
import io.smallrye.mutiny.Multi;
import io.smallrye.reactive.messaging.PublisherDecorator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.inject.Inject;
import java.util.List;
import org.eclipse.microprofile.reactive.messaging.Message;

/** Shows the results of the application's methods to the connector's {@link EarlyAcks}. */
@ApplicationScoped
public class ResultsDecorator implements PublisherDecorator {

    @Inject
    @Any
    RowlockConnector connector;

    @Override
    public Multi<? extends Message<?>> decorate(
            Multi<? extends Message<?>> messages, List<String> channels, boolean isConnector) {
        Multi<? extends Message<?>> watched = messages;
        for (String channel : isConnector ? List.<String>of() : channels) {
            watched = connector.earlyAcks().watch(channel, watched);
        }
        return watched;
    }
}
