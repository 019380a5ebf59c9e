package io.rowlock.broker.topic.metadata;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.AuthorizedOperations;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.topic.AutoTopicCreation;
import io.rowlock.broker.topic.metadata.ListenerView.Reachable;
import io.rowlock.broker.topic.metadata.ListenerView.VersionRules;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.MetadataRequest;
import io.rowlock.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.rowlock.protocol.message.MetadataResponse;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseBroker;
import io.rowlock.protocol.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Metadata, versions 0 to 13: lists nodes, topics and partitions, and auto-creates unknown topics if that is allowed.
 */
public final class MetadataHandler implements ApiHandler<MetadataRequest, MetadataResponse> {

    private static final short MISSING_LISTENER_VERSION = 6;
    private static final short TOPIC_ID_VERSION = 12;

    private final Supplier<MetadataImage> image;
    private final int self;
    private final AutoTopicCreation autoCreation;

    /** @param self id of this node */
    public MetadataHandler(Supplier<MetadataImage> image, int self, AutoTopicCreation autoCreation) {
        this.image = image;
        this.self = self;
        this.autoCreation = autoCreation;
    }

    @Override
    public void handle(RequestContext context, MetadataRequest request, Consumer<MetadataResponse> reply) {
        if (context.apiVersion() < TOPIC_ID_VERSION && usesTopicIds(request)) {
            reply.accept(invalid(request));
            return;
        }
        MetadataImage now = image.get();
        ListenerView view = new ListenerView(now, context.listener());
        VersionRules rules =
                new VersionRules(context.apiVersion() == 0, context.apiVersion() >= MISSING_LISTENER_VERSION);
        MetadataTopics topics =
                new MetadataTopics(now, view, rules, context.access(), request.includeTopicAuthorizedOperations());
        reply.accept(new MetadataResponse()
                .setBrokers(brokers(view))
                .setClusterId(now.clusterId())
                .setControllerId(view.controller(self))
                .setTopics(topics(context, request, topics, now))
                .setClusterAuthorizedOperations(AuthorizedOperations.ofCluster(
                        context.access(), request.includeClusterAuthorizedOperations())));
    }

    private List<MetadataResponseTopic> topics(
            RequestContext context, MetadataRequest request, MetadataTopics topics, MetadataImage now) {
        List<MetadataRequestTopic> requested = request.topics();
        if (requested == null || (requested.isEmpty() && context.apiVersion() == 0)) {
            return topics.all();
        }
        if (requested.stream().anyMatch(MetadataTopics::hasId)) {
            return topics.byId(requested);
        }
        boolean create = request.allowAutoTopicCreation() && autoCreation.enabled();
        return topics.byName(
                requested, missing -> create ? autoCreate(context, missing, now) : MetadataTopics.unknown(missing));
    }

    /** Needs CREATE on the cluster or on the topic. */
    private Map<String, ErrorCode> autoCreate(RequestContext context, Collection<String> names, MetadataImage now) {
        Access access = context.access();
        Map<String, ErrorCode> errors = new HashMap<>();
        List<String> permitted = new ArrayList<>();
        for (String name : names) {
            if (access.permitsCluster(AclOperation.CREATE)
                    || access.authorize(AclOperation.CREATE, ResourceType.TOPIC, name)) {
                permitted.add(name);
            } else {
                errors.put(name, ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            }
        }
        Consumer<String> audit = ChangeAudit.of(context, ApiKey.METADATA);
        if (!permitted.isEmpty()) {
            // Throttles a client whose earlier creations have used up its quota.
            context.admitMutations(0);
        }
        errors.putAll(autoCreation.request(permitted, now, name -> {
            context.admitMutations(autoCreation.partitionsPerTopic());
            audit.accept("create topic " + name);
        }));
        return errors;
    }

    private static List<MetadataResponseBroker> brokers(ListenerView view) {
        List<MetadataResponseBroker> brokers = new ArrayList<>(view.reachable().size());
        for (Reachable each : view.reachable()) {
            brokers.add(new MetadataResponseBroker()
                    .setNodeId(each.node().id())
                    .setHost(each.endpoint().host())
                    .setPort(each.endpoint().port())
                    .setRack(each.node().rack()));
        }
        return brokers;
    }

    /** Versions 10 and 11 have the fields, but no broker ever served them. */
    private static boolean usesTopicIds(MetadataRequest request) {
        List<MetadataRequestTopic> requested = request.topics();
        return requested != null
                && requested.stream().anyMatch(topic -> topic.name() == null || MetadataTopics.hasId(topic));
    }

    private static MetadataResponse invalid(MetadataRequest request) {
        List<MetadataResponseTopic> topics = new ArrayList<>();
        List<MetadataRequestTopic> requested = request.topics();
        for (MetadataRequestTopic topic : requested == null ? List.<MetadataRequestTopic>of() : requested) {
            String name = topic.name();
            topics.add(new MetadataResponseTopic()
                    .setErrorCode(ErrorCode.INVALID_REQUEST.code())
                    .setName(name == null ? "" : name)
                    .setTopicId(topic.topicId()));
        }
        return new MetadataResponse().setTopics(topics).setErrorCode(ErrorCode.INVALID_REQUEST.code());
    }
}
