package io.rowlock.broker.security.api.sasl;

import io.rowlock.broker.api.ApiHandler;
import io.rowlock.broker.api.RequestContext;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.broker.security.sasl.ScramUsers;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.message.DescribeUserScramCredentialsRequest;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.rowlock.protocol.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** DescribeUserScramCredentials, version 0: the mechanisms and iteration counts of the named users, or of all. */
record DescribeUserScramCredentialsHandler(Supplier<MetadataImage> image)
        implements ApiHandler<DescribeUserScramCredentialsRequest, DescribeUserScramCredentialsResponse> {

    @Override
    public void handle(
            RequestContext context,
            DescribeUserScramCredentialsRequest request,
            Consumer<DescribeUserScramCredentialsResponse> reply) {
        ScramUsers users = ScramUsers.in(image.get());
        List<String> requested = names(request);
        Map<String, DescribeUserScramCredentialsResult> results = new LinkedHashMap<>();
        for (String name : requested.isEmpty() ? users.names().stream().sorted().toList() : requested) {
            results.put(
                    name,
                    results.containsKey(name)
                            ? result(name, ErrorCode.DUPLICATE_RESOURCE, "The user is listed twice.")
                            : describe(users, name));
        }
        reply.accept(new DescribeUserScramCredentialsResponse()
                .setErrorMessage(null)
                .setResults(List.copyOf(results.values())));
    }

    private static DescribeUserScramCredentialsResult describe(ScramUsers users, String name) {
        List<CredentialInfo> infos = users.credentials(name).entrySet().stream()
                .map(entry -> new CredentialInfo()
                        .setMechanism(entry.getKey().code())
                        .setIterations(entry.getValue().iterations()))
                .toList();
        return infos.isEmpty()
                ? result(name, ErrorCode.RESOURCE_NOT_FOUND, "The user has no credentials.")
                : result(name, ErrorCode.NONE, null).setCredentialInfos(infos);
    }

    static DescribeUserScramCredentialsResponse denied(DescribeUserScramCredentialsRequest request, ErrorCode error) {
        return new DescribeUserScramCredentialsResponse()
                .setErrorCode(error.code())
                .setErrorMessage(null)
                .setResults(names(request).stream()
                        .map(name -> result(name, error, null))
                        .toList());
    }

    private static List<String> names(DescribeUserScramCredentialsRequest request) {
        var users = request.users();
        return users == null
                ? List.of()
                : users.stream().map(user -> user.name()).toList();
    }

    private static DescribeUserScramCredentialsResult result(String name, ErrorCode error, @Nullable String message) {
        return new DescribeUserScramCredentialsResult()
                .setUser(name)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
