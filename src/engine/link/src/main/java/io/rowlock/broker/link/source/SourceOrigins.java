package io.rowlock.broker.link.source;

import io.rowlock.protocol.message.DescribeLinksRequest;
import io.rowlock.protocol.message.DescribeLinksResponse;
import io.rowlock.protocol.message.DescribeLinksResponse.TopicOrigin;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/** Reads where the source's promoted topics came from. Only Rowlock knows that, and only a user with Describe on its cluster may read it. */
public final class SourceOrigins {

    private SourceOrigins() {}

    /** Returns the origins by topic name. */
    public static CompletionStage<Map<String, TopicOrigin>> read(SourceCluster source, List<String> topics) {
        if (topics.isEmpty()) {
            return CompletableFuture.completedFuture(Map.of());
        }
        DescribeLinksRequest request = new DescribeLinksRequest().setOriginsOf(topics);
        return source.sendIfSupported(SourceRequest.of(request, 0, 0, DescribeLinksResponse.class))
                .thenApply(response -> response.orElseGet(DescribeLinksResponse::new).origins().stream()
                        .collect(Collectors.toMap(TopicOrigin::name, origin -> origin, (first, second) -> first)));
    }
}
