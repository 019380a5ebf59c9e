package io.rowlock.broker.admin.configs;

import io.rowlock.broker.admin.configs.ConfigAlteration.Outcome;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.protocol.message.AlterConfigsRequest;
import io.rowlock.protocol.message.AlterConfigsRequest.AlterConfigsResource;
import io.rowlock.protocol.message.AlterConfigsResponse;
import io.rowlock.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** AlterConfigs, versions 0 to 2 (KIP-133): replaces the settings of topics, groups and brokers, except for {@link OmittedSettings}. */
public final class AlterConfigsHandler implements ApiHandler<AlterConfigsRequest, AlterConfigsResponse> {

    private final ConfigAlterer alterer;

    public AlterConfigsHandler(ConfigAlterer alterer) {
        this.alterer = alterer;
    }

    @Override
    public void handle(RequestContext context, AlterConfigsRequest request, Consumer<AlterConfigsResponse> reply) {
        List<ConfigAlteration> alterations = request.resources().stream()
                .map(AlterConfigsHandler::toAlteration)
                .toList();
        alterer.alter(alterations, request.validateOnly(), context.scheduler())
                .thenAccept(outcomes -> reply.accept(response(alterations, outcomes)));
    }

    private static ConfigAlteration toAlteration(AlterConfigsResource resource) {
        return new ConfigAlteration(
                resource.resourceType(),
                resource.resourceName(),
                true,
                resource.configs().stream()
                        .map(config -> ConfigOp.set(config.name(), config.value()))
                        .toList());
    }

    private static AlterConfigsResponse response(List<ConfigAlteration> alterations, List<Outcome> outcomes) {
        List<AlterConfigsResourceResponse> responses = new ArrayList<>(alterations.size());
        for (int i = 0; i < alterations.size(); i++) {
            responses.add(new AlterConfigsResourceResponse()
                    .setErrorCode(outcomes.get(i).error().code())
                    .setErrorMessage(outcomes.get(i).message())
                    .setResourceType(alterations.get(i).type())
                    .setResourceName(alterations.get(i).name()));
        }
        return new AlterConfigsResponse().setResponses(responses);
    }
}
