package io.rowlock.broker.admin.configs;

import static io.rowlock.broker.api.AuthorizationRules.checkCluster;
import static io.rowlock.broker.api.AuthorizationRules.checkGroup;
import static io.rowlock.broker.api.AuthorizationRules.checkTopic;
import static io.rowlock.broker.api.AuthorizationRules.perItem;
import static io.rowlock.protocol.acl.AclOperation.ALTER_CONFIGS;
import static io.rowlock.protocol.acl.AclOperation.DESCRIBE_CONFIGS;

import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.AlterConfigsRequest;
import io.rowlock.protocol.message.AlterConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsRequest;
import io.rowlock.protocol.message.DescribeConfigsResponse;
import io.rowlock.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.rowlock.protocol.message.IncrementalAlterConfigsRequest;
import io.rowlock.protocol.message.IncrementalAlterConfigsResponse;
import io.rowlock.protocol.message.ListConfigResourcesRequest;
import io.rowlock.protocol.message.ListConfigResourcesResponse;
import io.rowlock.protocol.message.PreviewConfigsRequest;
import io.rowlock.protocol.message.PreviewConfigsResponse;

/** Authorizes the config APIs. */
public final class ConfigAuthorization {

    private ConfigAuthorization() {}

    public static AuthorizationRule<DescribeConfigsRequest, DescribeConfigsResponse> describeConfigs() {
        return perItem(
                DescribeConfigsRequest::resources,
                DescribeConfigsRequest::setResources,
                DescribeConfigsResponse::results,
                DescribeConfigsResponse::setResults,
                (access, resource) -> check(access, DESCRIBE_CONFIGS, resource.resourceType(), resource.resourceName()),
                (resource, error) -> new DescribeConfigsResult()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<AlterConfigsRequest, AlterConfigsResponse> alterConfigs() {
        return perItem(
                AlterConfigsRequest::resources,
                AlterConfigsRequest::setResources,
                AlterConfigsResponse::responses,
                AlterConfigsResponse::setResponses,
                (access, resource) -> check(access, ALTER_CONFIGS, resource.resourceType(), resource.resourceName()),
                (resource, error) -> new AlterConfigsResponse.AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<IncrementalAlterConfigsRequest, IncrementalAlterConfigsResponse>
            incrementalAlterConfigs() {
        return perItem(
                IncrementalAlterConfigsRequest::resources,
                IncrementalAlterConfigsRequest::setResources,
                IncrementalAlterConfigsResponse::responses,
                IncrementalAlterConfigsResponse::setResponses,
                (access, resource) -> check(access, ALTER_CONFIGS, resource.resourceType(), resource.resourceName()),
                (resource, error) -> new IncrementalAlterConfigsResponse.AlterConfigsResourceResponse()
                        .setResourceType(resource.resourceType())
                        .setResourceName(resource.resourceName())
                        .setErrorCode(error.code())
                        .setErrorMessage(error.defaultMessage()));
    }

    public static AuthorizationRule<ListConfigResourcesRequest, ListConfigResourcesResponse> listConfigResources() {
        return AuthorizationRule.cluster(
                DESCRIBE_CONFIGS, (request, error) -> new ListConfigResourcesResponse().setErrorCode(error.code()));
    }

    /** Needs the right to make the change. */
    public static AuthorizationRule<PreviewConfigsRequest, PreviewConfigsResponse> previewConfigs() {
        return (context, request, reply, handler) -> {
            ErrorCode error = check(context.access(), ALTER_CONFIGS, request.resourceType(), request.resourceName());
            if (error == ErrorCode.NONE) {
                handler.handle(context, request, reply);
            } else {
                reply.accept(new PreviewConfigsResponse().setErrorCode(error.code()));
            }
        };
    }

    private static ErrorCode check(Access access, AclOperation operation, byte type, String name) {
        return switch (type) {
            case ResourceTypes.TOPIC -> checkTopic(access, operation, name);
            case ResourceTypes.GROUP -> checkGroup(access, operation, name);
            default -> checkCluster(access, operation);
        };
    }
}
