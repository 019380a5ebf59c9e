package io.rowlock.cli.cluster;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AdminErrors;
import io.rowlock.admin.AdminSession;
import io.rowlock.cli.terminal.Confirmation;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.UpdateFeaturesRequest;
import io.rowlock.protocol.message.UpdateFeaturesResponse;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code cluster features}, and its steps. */
@RegisterForReflection
final class FeatureOptions {

    @Option(names = "--raise", paramLabel = "FEATURE=LEVEL", description = "Raise a feature to this level; repeatable.")
    Map<String, Short> raised = new LinkedHashMap<>();

    @Option(names = "--dry-run", description = "Check that the levels can be raised, and change nothing.")
    boolean dryRun;

    @Mixin
    Confirmation confirmation = new Confirmation();

    void run(AdminSession session, Terminal terminal, Output output) {
        if (raised.isEmpty()) {
            output.table(levels(session), "The cluster has no features.");
            return;
        }
        update(session, true);
        if (!dryRun) {
            confirmation.require(
                    terminal,
                    "A level cannot be lowered, and releases that lack it no longer start. Raise " + raised + "?");
            update(session, false);
        }
        output.done(
                new Row().with("changed", !dryRun),
                dryRun ? "The levels can be raised. Nothing was changed." : "Raised " + raised + ".");
    }

    private static List<Row> levels(AdminSession session) {
        ApiVersionsResponse response = session.call(
                new ApiVersionsRequest().setClientSoftwareName("rowlock-cli").setClientSoftwareVersion("1"),
                ApiVersionsResponse.class,
                versions -> {
                    AdminErrors.check(versions.errorCode(), null, "describe the features");
                    return versions;
                });
        Map<String, Integer> finalized = new HashMap<>();
        response.finalizedFeatures().forEach(each -> finalized.put(each.name(), (int) each.maxVersionLevel()));
        return response.supportedFeatures().stream()
                .sorted(Comparator.comparing(each -> each.name()))
                .map(each -> new Row()
                        .with("feature", each.name())
                        .with("level", finalized.getOrDefault(each.name(), 0))
                        .with("supported", (int) each.maxVersion()))
                .toList();
    }

    private void update(AdminSession session, boolean validateOnly) {
        UpdateFeaturesRequest request = new UpdateFeaturesRequest()
                .setTimeoutMs(session.requestTimeoutMs())
                .setValidateOnly(validateOnly)
                .setFeatureUpdates(raised.entrySet().stream()
                        .map(each -> new UpdateFeaturesRequest.FeatureUpdateKey()
                                .setFeature(each.getKey())
                                .setMaxVersionLevel(each.getValue()))
                        .toList());
        session.execute(
                request,
                UpdateFeaturesResponse.class,
                response -> AdminErrors.check(response.errorCode(), response.errorMessage(), "raise the features"));
    }
}
