package io.rowlock.broker.admin.configs;

import io.rowlock.broker.admin.configs.ConfigAlteration.Outcome;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** IncrementalAlterConfigs, versions 0 and 1 (KIP-339): changes single settings of topics and brokers, and levels of loggers. */
public final class IncrementalAlterConfigsHandler
        implements ApiHandler<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse> {

    private final ConfigAlterer alterer;

    public IncrementalAlterConfigsHandler(ConfigAlterer alterer) {
        this.alterer = alterer;
    }

    @Override
    public void handle(
            RequestContext context,
            IncrementalAlterConfigsRequest request,
            Consumer<IncrementalAlterConfigsResponse> reply) {
        List<ConfigAlteration> alterations = request.resources().stream()
                .map(IncrementalAlterConfigsHandler::toAlteration)
                .toList();
        alterer.alter(alterations, request.validateOnly(), context.scheduler())
                .thenAccept(outcomes -> reply.accept(response(alterations, outcomes)));
    }

    private static ConfigAlteration toAlteration(AlterConfigsResource resource) {
        return new ConfigAlteration(
                resource.resourceType(),
                resource.resourceName(),
                false,
                resource.configs().stream()
                        .map(config -> new ConfigOp(config.configOperation(), config.name(), config.value()))
                        .toList());
    }

    private static IncrementalAlterConfigsResponse response(
            List<ConfigAlteration> alterations, List<Outcome> outcomes) {
        List<AlterConfigsResourceResponse> responses = new ArrayList<>(alterations.size());
        for (int i = 0; i < alterations.size(); i++) {
            responses.add(new AlterConfigsResourceResponse()
                    .setErrorCode(outcomes.get(i).error().code())
                    .setErrorMessage(outcomes.get(i).message())
                    .setResourceType(alterations.get(i).type())
                    .setResourceName(alterations.get(i).name()));
        }
        return new IncrementalAlterConfigsResponse().setResponses(responses);
    }
}
