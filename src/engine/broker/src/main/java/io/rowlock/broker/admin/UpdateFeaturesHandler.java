package io.rowlock.broker.admin;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.api.RequestTimeout;
import io.rowlock.broker.cluster.feature.FeatureLevels;
import io.rowlock.broker.cluster.feature.FeatureRules;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.UpdateFeaturesRequest;
import io.rowlock.protocol.message.UpdateFeaturesResponse;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** UpdateFeatures, versions 0 to 2: raises finalized feature levels. As in Kafka 4, one invalid update fails the whole request. */
public final class UpdateFeaturesHandler implements ApiHandler<UpdateFeaturesRequest, UpdateFeaturesResponse> {

    private static final int MAX_UPDATES = 100;
    private static final int MAX_NAME_LENGTH = 249;

    private final MetadataStore store;
    private final MetadataUpdates updates;

    public UpdateFeaturesHandler(MetadataStore store, MetadataUpdates updates) {
        this.store = store;
        this.updates = updates;
    }

    @Override
    public void handle(RequestContext context, UpdateFeaturesRequest request, Consumer<UpdateFeaturesResponse> reply) {
        Map<String, Integer> levels = new HashMap<>();
        for (var update : request.featureUpdates()) {
            String problem = null;
            if (levels.size() == MAX_UPDATES) {
                problem = "A request can update at most " + MAX_UPDATES + " features.";
            } else if (update.feature().isEmpty() || update.feature().length() > MAX_NAME_LENGTH) {
                problem = "A feature's name must have 1 to " + MAX_NAME_LENGTH + " characters.";
            } else if (levels.put(update.feature(), (int) update.maxVersionLevel()) != null) {
                problem = "Feature " + update.feature() + " is listed twice.";
            }
            if (problem != null) {
                reply.accept(error(ErrorCode.INVALID_REQUEST, problem));
                return;
            }
        }
        FeatureLevels wanted = new FeatureLevels(levels);
        boolean validateOnly = request.validateOnly();
        updates.respond(
                        context,
                        RequestTimeout.ofMillis(request.timeoutMs()),
                        store.updateEntries(entries -> FeatureRules.update(entries, wanted, validateOnly)),
                        rejection -> rejection
                                .map(reason -> error(ErrorCode.INVALID_UPDATE_VERSION, reason))
                                .orElseGet(() -> success(wanted)),
                        UpdateFeaturesHandler::error)
                .thenAccept(reply);
    }

    /** Versions 0 and 1 list each feature. */
    private static UpdateFeaturesResponse success(FeatureLevels levels) {
        return new UpdateFeaturesResponse()
                .setErrorMessage(null)
                .setResults(levels.byName().keySet().stream()
                        .map(name -> new UpdateFeaturesResponse.UpdatableFeatureResult()
                                .setFeature(name)
                                .setErrorMessage(null))
                        .toList());
    }

    private static UpdateFeaturesResponse error(ErrorCode error, String message) {
        return new UpdateFeaturesResponse().setErrorCode(error.code()).setErrorMessage(message);
    }
}
