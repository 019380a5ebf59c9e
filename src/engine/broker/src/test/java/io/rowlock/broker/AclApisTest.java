package io.rowlock.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.message.CreateAclsRequest;
import io.rowlock.protocol.message.CreateAclsRequest.AclCreation;
import io.rowlock.protocol.message.DeleteAclsRequest;
import io.rowlock.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.rowlock.protocol.message.DescribeAclsRequest;
import io.rowlock.testkit.tier.SafetyTier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's admin client manages ACLs on a cluster that does not enforce them yet. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SafetyTier
class AclApisTest {

    static final Set<ApiKey> SERVED = Set.of(ApiKey.DESCRIBE_ACLS, ApiKey.CREATE_ACLS, ApiKey.DELETE_ACLS);

    private static final List<AclBinding> ACLS = List.of(
            acl(ResourceType.TOPIC, "orders", PatternType.LITERAL, "User:alice", "*"),
            acl(ResourceType.TOPIC, "ord", PatternType.PREFIXED, "User:bob", "10.0.0.0/8"),
            acl(ResourceType.TOPIC, "*", PatternType.LITERAL, "User:*", "::1"),
            acl(ResourceType.TOPIC, "other", PatternType.LITERAL, "User:alice", "*"),
            acl(ResourceType.GROUP, "orders", PatternType.PREFIXED, "User:alice", "*"));

    private SecuredBroker secured;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path data) throws IOException {
        secured = new SecuredBroker(data);
        admin = Admin.create(Map.of("bootstrap.servers", secured.broker.bootstrap()));
    }

    @BeforeEach
    void deleteAcls() {
        secured.open();
    }

    @AfterAll
    void stop() throws IOException {
        admin.close();
        secured.close();
    }

    @Test
    void filtersDescribeAndDeleteWhatTheyMatchInKafka() throws Exception {
        for (ResourceType type : List.of(ResourceType.ANY, ResourceType.TOPIC)) {
            for (PatternType pattern :
                    List.of(PatternType.ANY, PatternType.MATCH, PatternType.LITERAL, PatternType.PREFIXED)) {
                for (String name : Arrays.asList(null, "orders", "*")) {
                    check(new AclBindingFilter(
                            new ResourcePatternFilter(type, name, pattern), AccessControlEntryFilter.ANY));
                }
            }
        }
        for (AccessControlEntryFilter entry : List.of(
                new AccessControlEntryFilter("User:alice", null, AclOperation.READ, AclPermissionType.ALLOW),
                new AccessControlEntryFilter(null, "*", AclOperation.ANY, AclPermissionType.ANY),
                new AccessControlEntryFilter(null, null, AclOperation.ALL, AclPermissionType.ANY),
                new AccessControlEntryFilter(null, null, AclOperation.ANY, AclPermissionType.DENY))) {
            check(new AclBindingFilter(ResourcePatternFilter.ANY, entry));
        }
    }

    private void check(AclBindingFilter filter) throws Exception {
        admin.createAcls(ACLS).all().get();
        List<AclBinding> matches = ACLS.stream().filter(filter::matches).toList();
        assertThat(admin.describeAcls(filter).values().get())
                .as("%s", filter)
                .containsExactlyInAnyOrderElementsOf(matches);
        assertThat(admin.deleteAcls(List.of(filter)).all().get())
                .as("%s", filter)
                .containsExactlyInAnyOrderElementsOf(matches);
        assertThat(all()).hasSize(ACLS.size() - matches.size()).noneMatch(filter::matches);
    }

    @Test
    void anInvalidAclFailsAlone() throws Exception {
        List<AclBinding> invalid = List.of(
                acl(ResourceType.TOPIC, "", PatternType.PREFIXED, "User:a", "*"),
                acl(ResourceType.TOPIC, "a\0", PatternType.LITERAL, "User:a", "*"),
                acl(ResourceType.TOPIC, "a".repeat(2_000), PatternType.LITERAL, "User:a", "*"),
                acl(ResourceType.CLUSTER, "mine", PatternType.LITERAL, "User:a", "*"),
                acl(ResourceType.TOPIC, "a", PatternType.LITERAL, "alice", "*"),
                acl(ResourceType.TOPIC, "a", PatternType.LITERAL, "User:a", ""),
                acl(ResourceType.TOPIC, "a", PatternType.LITERAL, "User:a", "10.0.0.0/33"));
        var results = admin.createAcls(
                        Stream.concat(invalid.stream(), ACLS.stream()).toList())
                .values();
        invalid.forEach(acl -> assertThatThrownBy(
                        () -> Objects.requireNonNull(results.get(acl)).get())
                .hasCauseInstanceOf(InvalidRequestException.class));
        assertThat(all()).containsExactlyInAnyOrderElementsOf(ACLS);
    }

    @Test
    void unknownCodesAreRejectedInEveryVersion() throws IOException {
        try (BrokerClient client = new BrokerClient(secured.broker)) {
            for (int version = 1; version <= 3; version++) {
                assertThat(List.of(
                                client.ask(ApiKey.DESCRIBE_ACLS, version, new DescribeAclsRequest()),
                                client.ask(
                                        ApiKey.CREATE_ACLS,
                                        version,
                                        new CreateAclsRequest().setCreations(List.of(new AclCreation()))),
                                client.ask(
                                        ApiKey.DELETE_ACLS,
                                        version,
                                        new DeleteAclsRequest().setFilters(List.of(new DeleteAclsFilter())))))
                        .allSatisfy(response -> assertThat(response.toString()).contains("Invalid resource type 0."));
            }
        }
    }

    private Collection<AclBinding> all() throws Exception {
        return admin.describeAcls(AclBindingFilter.ANY).values().get();
    }

    private static AclBinding acl(ResourceType type, String name, PatternType pattern, String principal, String host) {
        return new AclBinding(
                new ResourcePattern(type, name, pattern),
                new AccessControlEntry(principal, host, AclOperation.READ, AclPermissionType.ALLOW));
    }
}
