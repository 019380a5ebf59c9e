package io.rowlock.broker.access.acl;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.NetUtil;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.cluster.image.MetadataImage;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.metadata.authorizer.StandardAcl;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizationResult;
import org.junit.jupiter.api.Test;

/** For random ACLs and clients, each decision equals that of Kafka's {@link StandardAuthorizer}. */
class StandardAuthorizerDifferentialTest {

    private static final int SEEDS = 300;
    private static final int CLIENTS_PER_SEED = 5;
    private static final int RESOURCES_PER_CLIENT = 8;
    private static final String SUPER_USER = "User:root";

    private static final List<String> ACL_PRINCIPALS =
            List.of("User:*", "User:a", "User:b", "Group:a", "Group:*", SUPER_USER);
    private static final List<Principal> CLIENTS =
            List.of(Principal.user("a"), Principal.user("b"), Principal.user("root"), new Principal("Group", "a"));

    private static final List<String> HOSTS = List.of(
            "10.0.0.1",
            "10.0.0.0/31",
            "10.0.0.0/23",
            "10.0.1.9/24",
            "0.0.0.0/0",
            "2001:db8::/33",
            "0:0:0:0:0:0:0:1",
            "localhost");
    private static final List<String> ADDRESSES = List.of(
            "10.0.0.1",
            "10.0.0.2",
            "10.0.1.255",
            "10.0.2.0",
            "127.0.0.1",
            "::1",
            "2001:db8:7fff::1",
            "2001:db8:8000::1");

    private int allowed;
    private int denied;

    @Test
    void everyDecisionIsKafkas() throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            compare(seed);
        }
        assertThat(Math.min(allowed, denied)).as("the rarer decision").isGreaterThan((allowed + denied) / 4);
    }

    private void compare(int seed) throws IOException {
        Random random = new Random(seed);
        List<ResourceType> types = List.of(ResourceType.TOPIC, pick(random, List.of(ResourceType.values())));
        List<Acl> acls = Stream.generate(() -> acl(random, types))
                .limit(random.nextInt(60))
                .distinct()
                .toList();
        boolean allowIfNoAcl = random.nextBoolean();
        MetadataImage image = TestAuthorizer.enforcing(acls);
        Authorizer ours =
                TestAuthorizer.of(() -> image, new Authorizer.Settings(Set.of(SUPER_USER), allowIfNoAcl), any -> false);
        try (Metrics metrics = new Metrics();
                StandardAuthorizer kafka = new StandardAuthorizer()) {
            kafka.configure(Map.of("super.users", SUPER_USER, "allow.everyone.if.no.acl.found", "" + allowIfNoAcl));
            kafka.withPluginMetrics(new PluginMetricsImpl(metrics, Map.of()));
            acls.forEach(acl -> kafka.addAcl(new Uuid(random.nextLong(), random.nextLong()), toKafka(acl)));
            kafka.completeInitialLoad();
            for (int i = 0; i < CLIENTS_PER_SEED; i++) {
                Principal principal = pick(random, CLIENTS);
                InetAddress address =
                        InetAddress.getByAddress(NetUtil.createByteArrayFromIpAddressString(pick(random, ADDRESSES)));
                Access access =
                        ours.forConnection(new InetSocketAddress(address, 1)).access(principal, ApiKey.PRODUCE);
                RequestContext context = context(principal, address);
                String subject = "seed " + seed + ": " + principal + " from " + address;
                for (int j = 0; j < RESOURCES_PER_CLIENT; j++) {
                    compareResource(subject, access, kafka, context, pick(random, types), resourceName(random));
                }
                assertThat(access.authorizeAny(AclOperation.WRITE, ResourceType.TOPIC))
                        .as("%s: WRITE on any topic", subject)
                        .isEqualTo(kafka.authorizeByResourceType(
                                        context, toKafka(AclOperation.WRITE), toKafka(ResourceType.TOPIC))
                                == AuthorizationResult.ALLOWED);
            }
        }
    }

    private void compareResource(
            String subject,
            Access access,
            StandardAuthorizer kafka,
            RequestContext context,
            ResourceType type,
            String name) {
        ResourcePattern resource = new ResourcePattern(toKafka(type), name, toKafka(PatternType.LITERAL));
        for (AclOperation operation : AclOperation.values()) {
            if (operation == AclOperation.ALL) {
                continue;
            }
            Action action = new Action(toKafka(operation), resource, 1, false, false);
            boolean expected = kafka.authorize(context, List.of(action)).get(0) == AuthorizationResult.ALLOWED;
            assertThat(access.permits(operation, type, name))
                    .as("%s: %s", subject, action)
                    .isEqualTo(expected);
            allowed += expected ? 1 : 0;
            denied += expected ? 0 : 1;
        }
    }

    private static Acl acl(Random random, List<ResourceType> types) {
        List<AclOperation> operations =
                random.nextBoolean() ? List.of(AclOperation.values()) : List.of(AclOperation.ALL, AclOperation.WRITE);
        return new Acl(
                pick(random, types),
                pick(random, List.of(PatternType.values())),
                name(random, 1, 3),
                pick(random, ACL_PRINCIPALS),
                random.nextBoolean() ? Acl.WILDCARD : pick(random, HOSTS),
                pick(random, operations),
                random.nextInt(4) == 0 ? Permission.DENY : Permission.ALLOW);
    }

    /** Kafka does not apply the wildcard to a longer name that starts with its character. Rowlock does. */
    private static String resourceName(Random random) {
        String name = name(random, 0, 4);
        return name.length() > 1 && name.startsWith(Acl.WILDCARD) ? name.replaceFirst("[*]", "a") : name;
    }

    /** Few letters, so that names are often prefixes of each other. */
    private static String name(Random random, int minLength, int maxLength) {
        return Stream.generate(() -> pick(random, List.of("a", "a", "b", "b", "*")))
                .limit(random.nextInt(minLength, maxLength + 1))
                .collect(Collectors.joining());
    }

    private static <T> T pick(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static RequestContext context(Principal principal, InetAddress address) {
        return new RequestContext(
                new RequestHeader(ApiKeys.PRODUCE, (short) 9, "test", 0),
                "test",
                address,
                new KafkaPrincipal(principal.type(), principal.name()),
                new ListenerName("client"),
                SecurityProtocol.SASL_PLAINTEXT,
                ClientInformation.EMPTY,
                false);
    }

    private static StandardAcl toKafka(Acl acl) {
        return new StandardAcl(
                toKafka(acl.resourceType()),
                acl.resourceName(),
                toKafka(acl.patternType()),
                acl.principal(),
                acl.host(),
                toKafka(acl.operation()),
                AclPermissionType.fromCode(acl.permission().code()));
    }

    private static org.apache.kafka.common.resource.ResourceType toKafka(ResourceType type) {
        var kafka = org.apache.kafka.common.resource.ResourceType.fromCode(type.code());
        assertThat(kafka.name()).isEqualTo(type.name());
        return kafka;
    }

    private static org.apache.kafka.common.resource.PatternType toKafka(PatternType type) {
        return org.apache.kafka.common.resource.PatternType.fromCode(type.code());
    }

    private static org.apache.kafka.common.acl.AclOperation toKafka(AclOperation operation) {
        var kafka = org.apache.kafka.common.acl.AclOperation.fromCode(operation.code());
        assertThat(kafka.name()).isEqualTo(operation.name());
        return kafka;
    }
}
