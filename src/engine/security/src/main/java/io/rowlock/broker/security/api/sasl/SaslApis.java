package io.rowlock.broker.security.api.sasl;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.ApiTable;
import io.rowlock.broker.api.AuthorizationRule;
import io.rowlock.broker.api.ListenerKind;
import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.security.api.LockoutGuard;
import io.rowlock.broker.security.sasl.Authenticator;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.message.SaslAuthenticateRequest;
import io.rowlock.protocol.message.SaslAuthenticateResponse;
import io.rowlock.protocol.message.SaslHandshakeRequest;
import io.rowlock.protocol.message.SaslHandshakeResponse;
import java.util.function.Supplier;

/**
 * Registers the authentication APIs. On a SASL listener, the connection's session takes SaslHandshake and SaslAuthenticate. Their
 * handlers here only run on other listeners.
 */
public final class SaslApis {

    private static final String NO_SASL =
            "This listener does not use SASL. Correct the client's security.protocol or port.";

    private SaslApis() {}

    public static void register(
            ApiTable.Builder apis,
            Authenticator authenticator,
            Supplier<MetadataImage> image,
            MetadataStore store,
            MetadataUpdates updates,
            LockoutGuard guard) {
        short illegalState = ErrorCode.ILLEGAL_SASL_STATE.code();
        ApiHandler<SaslHandshakeRequest, SaslHandshakeResponse> handshake = (context, request, reply) -> {
            authenticator.failed(context.listener(), context.clientAddress(), null, null, NO_SASL);
            reply.accept(new SaslHandshakeResponse().setErrorCode(illegalState));
        };
        ApiHandler<SaslAuthenticateRequest, SaslAuthenticateResponse> authenticate =
                (context, request, reply) -> reply.accept(new SaslAuthenticateResponse()
                        .setErrorCode(illegalState)
                        .setErrorMessage(NO_SASL));
        apis.serve(ApiKey.SASL_HANDSHAKE, AuthorizationRule.open(), handshake, ListenerKind.CLIENT);
        apis.serve(ApiKey.SASL_AUTHENTICATE, AuthorizationRule.open(), authenticate, ListenerKind.CLIENT);
        apis.serve(
                ApiKey.DESCRIBE_USER_SCRAM_CREDENTIALS,
                AuthorizationRule.cluster(AclOperation.DESCRIBE, DescribeUserScramCredentialsHandler::denied),
                new DescribeUserScramCredentialsHandler(image),
                ListenerKind.CLIENT);
        apis.serve(
                ApiKey.ALTER_USER_SCRAM_CREDENTIALS,
                AuthorizationRule.cluster(AclOperation.ALTER, AlterUserScramCredentialsHandler::denied),
                new AlterUserScramCredentialsHandler(store, updates, guard, authenticator.clock()),
                ListenerKind.CLIENT);
    }
}
