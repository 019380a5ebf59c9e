package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.rowlock.broker.access.acl.Acl;
import io.rowlock.broker.share.records.Acknowledgement;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import io.rowlock.protocol.message.ApiVersionsRequest;
import io.rowlock.protocol.message.ApiVersionsResponse;
import io.rowlock.protocol.message.ApiVersionsResponse.ApiVersion;
import io.rowlock.protocol.message.DescribeLogDirsResponse;
import io.rowlock.protocol.message.FetchResponse;
import io.rowlock.protocol.message.InitProducerIdRequest;
import io.rowlock.protocol.message.ListTransactionsRequest;
import io.rowlock.protocol.message.ListTransactionsResponse;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every version of every advertised API requires Kafka's rights. A new API fails here until {@link GuardedRequests} has it. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class EveryApiAuthorizationTest {

    /**
     * These return no authorization error to an anonymous client. {@link AuthorizationTest} covers what DescribeCluster and
     * ListGroups omit. {@code DelegationTokenApisTest} covers the rights on tokens, whose APIs need a login.
     */
    private static final Set<ApiKey> NEVER_DENIED = Set.of(
            ApiKey.API_VERSIONS,
            ApiKey.SASL_HANDSHAKE,
            ApiKey.SASL_AUTHENTICATE,
            ApiKey.CREATE_DELEGATION_TOKEN,
            ApiKey.RENEW_DELEGATION_TOKEN,
            ApiKey.EXPIRE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_DELEGATION_TOKEN,
            ApiKey.DESCRIBE_CLUSTER,
            ApiKey.LIST_GROUPS,
            ApiKey.LIST_TRANSACTIONS);

    private static final Map<ResourceType, ErrorCode> DENIALS = Map.of(
            ResourceType.TOPIC, ErrorCode.TOPIC_AUTHORIZATION_FAILED,
            ResourceType.GROUP, ErrorCode.GROUP_AUTHORIZATION_FAILED,
            ResourceType.TRANSACTIONAL_ID, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            ResourceType.CLUSTER, ErrorCode.CLUSTER_AUTHORIZATION_FAILED);

    private static final Pattern ERROR_FIELD = Pattern.compile("\\b(?:e|partitionE)rrorCode=(-?\\d+)");

    private SecuredBroker secured;
    private BrokerClient client;
    private int names;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        secured = new SecuredBroker(data);
        client = new BrokerClient(secured.broker);
    }

    @AfterAll
    void stop() throws IOException {
        client.close();
        secured.close();
    }

    Stream<ApiVersion> apis() throws IOException {
        ApiVersionsResponse advertised =
                (ApiVersionsResponse) client.ask(ApiKey.API_VERSIONS, 0, new ApiVersionsRequest());
        return advertised.apiKeys().stream().filter(api -> !NEVER_DENIED.contains(key(api)));
    }

    @ParameterizedTest
    @MethodSource("apis")
    void aRequestThatLacksARightIsDeniedAndHasNoEffect(ApiVersion advertised) throws IOException {
        ApiKey api = key(advertised);
        GuardedRequests requests = newTopicAndGroup();
        String before = state(requests);
        Map<List<Acl>, List<Integer>> versionsByRights = IntStream.rangeClosed(
                        api.lowestVersion(), advertised.maxVersion())
                .boxed()
                .collect(Collectors.groupingBy(
                        version -> requests.of(api, version).rights()));
        for (Map.Entry<List<Acl>, List<Integer>> each : versionsByRights.entrySet()) {
            assertDenied(api, requests, each.getKey(), each.getValue());
        }
        secured.open();
        assertThat(state(requests)).isEqualTo(before);
    }

    private void assertDenied(ApiKey api, GuardedRequests requests, List<Acl> rights, List<Integer> versions)
            throws IOException {
        for (int granted = 0; granted < rights.size(); granted++) {
            Acl missing = rights.get(granted);
            for (List<Acl> acls : List.of(rights.subList(0, granted), nearlyEnough(api, rights, missing))) {
                secured.enforce(acls.toArray(Acl[]::new));
                long metadataVersion = secured.metadataVersion();
                for (int version : versions) {
                    ApiMessage response =
                            client.ask(api, version, requests.of(api, version).request());
                    if (response instanceof DescribeLogDirsResponse dirs && version < 3) {
                        assertThat(dirs.results())
                                .as("this version has no error field")
                                .isEmpty();
                    } else {
                        assertThat(errors(response))
                                .as("%s v%d with %s", api, version, acls)
                                .containsExactly(DENIALS.get(missing.resourceType()));
                    }
                }
                assertThat(secured.metadataVersion()).isEqualTo(metadataVersion);
            }
        }
    }

    /** Allows everything on each type in {@code rights}, and denies the one operation. */
    private static List<Acl> nearlyEnough(ApiKey api, List<Acl> rights, Acl missing) {
        Acl denial = new Acl(
                missing.resourceType(),
                PatternType.LITERAL,
                missing.resourceName(),
                "User:*",
                "*",
                missing.operation(),
                Permission.DENY);
        // ClusterAction would replace Alter for WriteTxnMarkers.
        Stream<Acl> substitutes = api == ApiKey.WRITE_TXN_MARKERS
                ? Stream.of(new Acl(
                        ResourceType.CLUSTER,
                        PatternType.LITERAL,
                        missing.resourceName(),
                        "User:*",
                        "*",
                        AclOperation.CLUSTER_ACTION,
                        Permission.DENY))
                : Stream.of();
        return Stream.concat(
                        rights.stream()
                                .map(right -> SecuredBroker.allow(
                                        AclOperation.ALL, right.resourceType(), right.resourceName())),
                        Stream.concat(Stream.of(denial), substitutes))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("apis")
    void theRequiredRightsAreEnough(ApiVersion advertised) throws IOException {
        ApiKey api = key(advertised);
        for (int version : List.of((int) api.lowestVersion(), (int) advertised.maxVersion())) {
            GuardedRequests.Guarded guarded = newTopicAndGroup().of(api, version);
            secured.enforce(guarded.rights().toArray(Acl[]::new));
            assertThat(errors(client.ask(api, version, guarded.request())))
                    .as("%s v%d", api, version)
                    .doesNotContainAnyElementsOf(DENIALS.values());
        }
    }

    /** The topic has one record, and the group has committed offset 1. */
    private GuardedRequests newTopicAndGroup() throws IOException {
        secured.open();
        String topic = "topic-" + names++;
        GuardedRequests requests = new GuardedRequests(topic, client.create(topic, 1, Map.of()), "group-" + names);
        client.append(requests.topicId(), 0, 1);
        assertThat(errors(client.ask(ApiKey.OFFSET_COMMIT, 9, requests.commit(9, 1))))
                .isEmpty();
        return requests;
    }

    /** The state that the metadata version does not cover: log offsets, committed offsets and members. */
    private String state(GuardedRequests requests) throws IOException {
        FetchResponse.PartitionData log = BrokerClient.only(client.fetch(requests.fetch(BrokerClient.FETCH_VERSION)));
        return log.logStartOffset() + " to " + log.highWatermark()
                + client.ask(ApiKey.OFFSET_FETCH, 9, requests.fetchOffsets(9))
                + client.ask(
                        ApiKey.DESCRIBE_GROUPS,
                        5,
                        requests.of(ApiKey.DESCRIBE_GROUPS, 5).request());
    }

    private static Set<ErrorCode> errors(ApiMessage response) {
        return ERROR_FIELD
                .matcher(response.toString())
                .results()
                .map(field -> ErrorCode.forCode(Short.parseShort(field.group(1))))
                .filter(error -> error != ErrorCode.NONE)
                .collect(Collectors.toSet());
    }

    private static ApiKey key(ApiVersion api) {
        return Arrays.stream(ApiKey.values())
                .filter(key -> key.id() == api.apiKey())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aShareSessionChecksItsTopicsInEveryRequest() throws IOException {
        GuardedRequests requests = newTopicAndGroup();
        try (ShareMember member = new ShareMember(secured.broker, requests.group(), "member", requests.topicId())) {
            member.send(member.nextFetch());
            secured.enforce(SecuredBroker.allow(AclOperation.READ, ResourceType.GROUP, requests.group()));

            assertThat(errors(member.send(member.nextFetch().setTopics(List.of()))))
                    .containsExactly(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
            assertThat(member.acknowledge(0, 0, Acknowledgement.Type.ACCEPT))
                    .isEqualTo(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        }
    }

    @Test
    void listTransactionsOmitsIdsThatTheClientMayNotDescribe() throws IOException {
        secured.open();
        for (String id : List.of("visible", "hidden")) {
            client.ask(
                    ApiKey.INIT_PRODUCER_ID,
                    5,
                    new InitProducerIdRequest().setTransactionalId(id).setTransactionTimeoutMs(1));
        }
        secured.enforce(SecuredBroker.allow(AclOperation.DESCRIBE, ResourceType.TRANSACTIONAL_ID, "visible"));
        ListTransactionsResponse listed =
                (ListTransactionsResponse) client.ask(ApiKey.LIST_TRANSACTIONS, 2, new ListTransactionsRequest());
        assertThat(listed.transactionStates())
                .extracting(ListTransactionsResponse.TransactionState::transactionalId)
                .containsExactly("visible");
    }
}
