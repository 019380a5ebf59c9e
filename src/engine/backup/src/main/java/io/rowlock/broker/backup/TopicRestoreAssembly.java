package io.rowlock.broker.backup;

import io.rowlock.broker.alert.AlertSink;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ChangeAudit;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.backup.undo.BacklogCheck;
import io.rowlock.broker.backup.undo.RestoreFinisher;
import io.rowlock.broker.backup.undo.RestoreRequests;
import io.rowlock.broker.backup.undo.TopicDeletions;
import io.rowlock.broker.cluster.placement.TopicService;
import io.rowlock.broker.topic.TopicDeleter;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.ListDeletedTopicsRequest;
import io.rowlock.protocol.message.ListDeletedTopicsResponse;
import io.rowlock.protocol.message.RestoreTopicRequest;
import io.rowlock.protocol.message.RestoreTopicResponse;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Deletes topics through the bucket, and restores them. */
public final class TopicRestoreAssembly implements FeatureAssembly {
    private static final String NO_BUCKET =
            "this node has no rowlock.object-storage.url, and without a bucket there is no backup of a deleted topic";

    private record Parts(RestoreRequests requests, RestoreFinisher finisher) {}

    private final BrokerContext node;
    private final @Nullable Parts parts;

    public TopicRestoreAssembly(
            BrokerContext node,
            BackupAssembly backup,
            TopicService topics,
            TopicDeleter.Deletion lastStep,
            BacklogCheck backlogs) {
        this.node = node;
        BackupAssembly.Parts bucket = backup.parts();
        this.parts = bucket == null
                ? null
                : new Parts(
                        new RestoreRequests(bucket.bucket(), node.access(), topics, backlogs),
                        new RestoreFinisher(
                                node.id(),
                                bucket.bucket(),
                                bucket.manifests(),
                                node.access(),
                                topics,
                                deletions(node, bucket, lastStep),
                                backlogs));
    }

    private static TopicDeletions deletions(
            BrokerContext node, BackupAssembly.Parts bucket, TopicDeleter.Deletion lastStep) {
        return new TopicDeletions(
                bucket.bucket(),
                bucket.manifests(),
                node.access(),
                node.peers(),
                node.settings(),
                lastStep::deleteTopics);
    }

    /** How this node deletes topics. */
    public static TopicDeleter.Deletion deletion(
            BrokerContext node, BackupAssembly backup, TopicDeleter.Deletion lastStep) {
        BackupAssembly.Parts bucket = backup.parts();
        return bucket == null ? lastStep : deletions(node, bucket, lastStep)::delete;
    }

    @Override
    public void serve(ApiRegistry apis) {
        apis.<RestoreTopicRequest, RestoreTopicResponse>serveAudited(
                ApiKey.RESTORE_TOPIC,
                AuthorizationRule.cluster(
                        AclOperation.ALTER,
                        (request, error) -> RestoreRequests.restoreError(error, "it needs Alter on the cluster")),
                TopicRestoreAssembly::audit,
                this::restore);
        apis.<ListDeletedTopicsRequest, ListDeletedTopicsResponse>serve(
                ApiKey.LIST_DELETED_TOPICS,
                AuthorizationRule.cluster(
                        AclOperation.DESCRIBE,
                        (request, error) -> RestoreRequests.listError(error, "it needs Describe on the cluster")),
                this::list);
    }

    private static void audit(
            RestoreTopicRequest request, RestoreTopicResponse response, ChangeAudit.Attempts attempts) {
        if (request.cancel() || !request.validateOnly()) {
            attempts.add(
                    response.errorCode(),
                    () -> (request.cancel() ? "cancel the restore of" : "restore") + " topic " + request.name() + " as "
                            + request.target() + (request.replace() ? ", replacing it" : "")
                            + (request.skipBacklog() ? ", skipping backlogs" : ""));
        }
    }

    private void restore(RequestContext context, RestoreTopicRequest request, Consumer<RestoreTopicResponse> reply) {
        AclOperation needed = request.replace() ? AclOperation.DELETE : AclOperation.DESCRIBE;
        if (parts == null) {
            reply.accept(RestoreRequests.restoreError(ErrorCode.RESOURCE_NOT_FOUND, NO_BUCKET));
        } else if (!context.access().authorize(needed, ResourceType.TOPIC, request.target())) {
            reply.accept(RestoreRequests.restoreError(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED, "it needs " + needed + " on the restored topic"));
        } else if (request.replace() && !node.staticSettings().deleteTopicEnable()) {
            reply.accept(RestoreRequests.restoreError(
                    ErrorCode.TOPIC_DELETION_DISABLED, "delete.topic.enable is off. Pass --as with another name"));
        } else {
            parts.requests().restore(request).thenAccept(reply);
        }
    }

    private void list(
            RequestContext context, ListDeletedTopicsRequest request, Consumer<ListDeletedTopicsResponse> reply) {
        if (parts == null) {
            reply.accept(new ListDeletedTopicsResponse());
            return;
        }
        Predicate<String> visible = topic -> context.access().permits(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
        parts.requests()
                .list(request)
                .thenAccept(all -> context.execute(() -> reply.accept(all.setTopics(all.topics().stream()
                                .filter(each -> visible.test(each.name()))
                                .toList())
                        .setRestores(all.restores().stream()
                                .filter(each -> visible.test(each.name()))
                                .toList()))));
    }

    @Override
    public void start() {
        if (parts != null) {
            parts.finisher().start();
        }
    }

    @Override
    public void report(AlertSink alerts) {
        if (parts != null) {
            parts.finisher().report(alerts);
        }
    }

    @Override
    public void stop() {
        if (parts != null) {
            parts.finisher().stop();
        }
    }
}
