package io.rowlock.systemtest.release;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * What {@link BrokerContents} omits because the first release lacks it: one line for each credential, ACL, quota, setting of a
 * subscription to client metrics, group and member.
 */
final class StateContents {
    private final List<String> lines = new ArrayList<>();
    private final Admin admin;

    private StateContents(Admin admin) {
        this.admin = admin;
    }

    static List<String> read(String bootstrap) throws ExecutionException, InterruptedException {
        try (Admin admin = SampleData.admin(bootstrap)) {
            StateContents contents = new StateContents(admin);
            contents.addRights();
            contents.addSubscriptions();
            contents.lines.sort(Comparator.naturalOrder());
            for (GroupListing group : BrokerContents.groups(admin)) {
                contents.addGroup(group.groupId(), group.type().orElseThrow());
            }
            return contents.lines;
        }
    }

    private void addRights() throws ExecutionException, InterruptedException {
        admin.describeUserScramCredentials()
                .all()
                .get()
                .forEach((user, description) -> description
                        .credentialInfos()
                        .forEach(info -> add("user", user, info.mechanism(), info.iterations())));
        admin.describeAcls(AclBindingFilter.ANY)
                .values()
                .get()
                .forEach(acl -> add(
                        "acl",
                        acl.entry().principal(),
                        acl.entry().host(),
                        acl.entry().permissionType(),
                        acl.entry().operation(),
                        acl.pattern().resourceType(),
                        acl.pattern().patternType(),
                        acl.pattern().name()));
        admin.describeClientQuotas(ClientQuotaFilter.all())
                .entities()
                .get()
                .forEach((entity, values) -> add("quota", new TreeMap<>(entity.entries()), new TreeMap<>(values)));
    }

    private void addSubscriptions() throws ExecutionException, InterruptedException {
        var subscriptions =
                admin.listConfigResources(Set.of(ConfigResource.Type.CLIENT_METRICS), new ListConfigResourcesOptions());
        for (ConfigResource each : subscriptions.all().get()) {
            BrokerContents.settings(admin, each).forEach(setting -> add("subscription", each.name(), setting.strip()));
        }
    }

    private void addGroup(String group, GroupType type) throws ExecutionException, InterruptedException {
        add("group", group, type);
        lines.addAll(BrokerContents.settings(admin, new ConfigResource(ConfigResource.Type.GROUP, group)));
        List<String> id = List.of(group);
        switch (type) {
            case SHARE -> {
                lines.addAll(shareOffsets(admin, group));
                BrokerContents.only(admin.describeShareGroups(id).all().get())
                        .members()
                        .forEach(member -> add(
                                "  member",
                                member.consumerId(),
                                member.assignment().topicPartitions()));
            }
            case STREAMS ->
                BrokerContents.only(admin.describeStreamsGroups(id).all().get())
                        .members()
                        .forEach(member -> add(
                                "  member",
                                member.memberId(),
                                member.assignment().activeTasks().stream()
                                        .map(tasks -> tasks.subtopologyId() + tasks.partitions())
                                        .toList()));
            default ->
                addMembers(BrokerContents.only(
                                admin.describeConsumerGroups(id).all().get())
                        .members());
        }
    }

    private void addMembers(Collection<MemberDescription> members) {
        members.forEach(member ->
                add("  member", member.consumerId(), member.assignment().topicPartitions()));
    }

    static List<String> shareOffsets(Admin admin, String group) throws ExecutionException, InterruptedException {
        return admin
                .listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(group)
                .get()
                .entrySet()
                .stream()
                .filter(each -> each.getValue() != null)
                .map(each -> "  start offset " + each.getKey() + " "
                        + each.getValue().startOffset())
                .sorted()
                .toList();
    }

    private void add(Object... words) {
        lines.add(
                String.join(" ", List.of(words).stream().map(Objects::toString).toList()));
    }
}
