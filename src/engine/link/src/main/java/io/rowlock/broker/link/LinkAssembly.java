package io.rowlock.broker.link;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.CredentialCipher;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.group.GroupCoordinator;
import io.rowlock.broker.link.acl.AclCopier;
import io.rowlock.broker.link.control.KeyExchange;
import io.rowlock.broker.link.control.KeyringCipher;
import io.rowlock.broker.link.control.LinkCoordinator;
import io.rowlock.broker.link.control.LinkRequests;
import io.rowlock.broker.link.copy.LinkedPartitions;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.broker.link.spi.LinkPorts;
import io.rowlock.broker.link.spi.MetadataCopier;
import io.rowlock.broker.metrics.MetricSink;
import io.rowlock.broker.peer.PeerRequests;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.protocol.message.DescribeLinksRequest;
import io.rowlock.protocol.message.DescribeLinksResponse;
import io.rowlock.protocol.message.LinkKeysRequest;
import io.rowlock.protocol.message.LinkKeysResponse;
import io.rowlock.protocol.message.LinkOffsetsRequest;
import io.rowlock.protocol.message.LinkOffsetsResponse;
import io.rowlock.protocol.message.LinkProgressRequest;
import io.rowlock.protocol.message.LinkProgressResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Cluster links: their APIs, the copies on this node, and the coordinator. */
public final class LinkAssembly implements FeatureAssembly {

    private static final String STARTING = "this node is starting";

    private record Running(
            LinkEnvironment environment,
            LinkedPartitions partitions,
            LinkCoordinator coordinator,
            LinkRequests requests,
            KeyExchange keys) {}

    private final BrokerContext node;
    private final GroupCoordinator groups;
    private final TopicService topics;
    private final Supplier<LinkPorts> hostPorts;
    private volatile @Nullable Running running;

    public LinkAssembly(
            BrokerContext node, GroupCoordinator groups, TopicService topics, Supplier<LinkPorts> hostPorts) {
        this.hostPorts = hostPorts;
        this.topics = topics;
        this.node = node;
        this.groups = groups;
        PeerRequests peers = node.peers();
        peers.serve(ApiKey.ALTER_LINK, (AlterLinkRequest request) -> alter(links -> links.alter(request)));
        peers.serve(
                ApiKey.DESCRIBE_LINKS, (DescribeLinksRequest request) -> describe(links -> links.describe(request)));
        peers.serve(
                ApiKey.LINK_PROGRESS,
                (LinkProgressRequest request) ->
                        ifRunning(parts -> parts.partitions().progress(request), new LinkProgressResponse()));
        peers.serve(
                ApiKey.LINK_KEYS,
                (LinkKeysRequest request) -> ifRunning(parts -> parts.keys().serve(request), new LinkKeysResponse()));
        peers.serve(
                ApiKey.LINK_OFFSETS,
                (LinkOffsetsRequest request) -> ifRunning(
                        parts -> parts.coordinator().storeOffsets(request),
                        new LinkOffsetsResponse()
                                .setErrorCodes(Collections.nCopies(
                                        request.groups().size(), ErrorCode.COORDINATOR_NOT_AVAILABLE.code()))));
    }

    /** Encrypts with the keys of links, which the nodes exchange. */
    public CredentialCipher cipher() {
        return new KeyringCipher(() -> hostPorts.get().keyring(), () -> {
            Running parts = running;
            return parts == null ? null : parts.environment();
        });
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<AlterLinkRequest, AlterLinkResponse>serveAudited(
                ApiKey.ALTER_LINK,
                AuthorizationRule.cluster(AclOperation.ALTER, (request, error) -> LinkRequests.alterError(error, null)),
                LinkAssembly::audit,
                (context, request, reply) ->
                        alter(links -> links.forward(request)).thenAccept(reply));
        apis.<DescribeLinksRequest, DescribeLinksResponse>serve(
                ApiKey.DESCRIBE_LINKS,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE, (request, error) -> LinkRequests.describeError(error, null)),
                (context, request, reply) ->
                        describe(links -> links.forward(request)).thenAccept(reply));
    }

    private static void audit(AlterLinkRequest request, AlterLinkResponse response, ChangeAudit.Attempts attempts) {
        LinkOperation operation = LinkOperation.forCode(request.operation());
        if (operation != null
                && operation != LinkOperation.CHECK
                && response.waitingFor().isEmpty()) {
            attempts.add(
                    response.errorCode(),
                    () -> operation.name().toLowerCase(Locale.ROOT)
                            + (request.name().isEmpty() ? "" : " link " + request.name())
                            + (request.topics().isEmpty() ? "" : " topics " + request.topics())
                            + request.settings().stream()
                                    .map(each -> " " + each.name()
                                            + (LinkSettingNames.isShown(each.name()) ? "=" + each.value() : ""))
                                    .collect(Collectors.joining()));
        }
    }

    private CompletionStage<AlterLinkResponse> alter(Function<LinkRequests, CompletionStage<AlterLinkResponse>> call) {
        return ifRunning(
                parts -> call.apply(parts.requests()), LinkRequests.alterError(ErrorCode.NOT_CONTROLLER, STARTING));
    }

    private CompletionStage<DescribeLinksResponse> describe(
            Function<LinkRequests, CompletionStage<DescribeLinksResponse>> call) {
        return ifRunning(
                parts -> call.apply(parts.requests()), LinkRequests.describeError(ErrorCode.NOT_CONTROLLER, STARTING));
    }

    private <R> CompletionStage<R> ifRunning(Function<Running, CompletionStage<R>> call, R otherwise) {
        Running parts = running;
        return parts == null ? CompletableFuture.completedFuture(otherwise) : call.apply(parts);
    }

    /** Links start last, because they store offsets through the group coordinator. */
    @Override
    public void startServing() {
        LinkPorts ports = hostPorts.get();
        List<MetadataCopier> copiers = new ArrayList<>(ports.copiers());
        copiers.add(new AclCopier(node.stores().metadata(), node::image, node.clock()::wallMillis));
        LinkEnvironment environment = new LinkEnvironment(
                node.id(),
                node.access(),
                topics,
                node.settings(),
                node.partitions(),
                node.partitionServices().logStarts(),
                groups,
                node.peers(),
                node.threads().readers(),
                node.clock(),
                node.scheduler(),
                node.random(),
                new LinkPorts(ports.networks(), ports.reports(), copiers, ports.keyring(), ports.storedSeals()));
        LinkCoordinator coordinator = new LinkCoordinator(environment);
        LinkedPartitions partitions = new LinkedPartitions(environment);
        KeyExchange keys = new KeyExchange(environment);
        running = new Running(environment, partitions, coordinator, new LinkRequests(environment, coordinator), keys);
        keys.fetchMissing();
        node.metadata().addListener((previous, next, delta) -> {
            // An election changes only partitions, and must not scan all topics of a cluster that has no links.
            if (!LinkDefinition.in(next).isEmpty()
                    || !delta.topics().isEmpty()
                    || !delta.entries().isEmpty()) {
                keys.fetchMissing();
                partitions.onChange(next);
                coordinator.onChange(next);
            }
        });
    }

    @Override
    public void read(MetricSink sink) {
        Running parts = running;
        if (parts != null) {
            parts.partitions().read(sink);
            parts.coordinator().read(sink);
        }
    }

    @Override
    public void report(AlertSink alerts) {
        Running parts = running;
        if (parts != null) {
            parts.coordinator().report(alerts);
        }
    }

    @Override
    public void stop() {
        Running parts = running;
        if (parts != null) {
            parts.keys().stop();
            parts.coordinator().stop();
            parts.partitions().stop();
        }
    }
}
