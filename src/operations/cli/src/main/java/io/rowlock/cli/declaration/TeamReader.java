package io.rowlock.cli.declaration;

import io.rowlock.admin.AclBinding;
import io.rowlock.admin.redrive.RedriveTopic;
import io.rowlock.cli.yaml.Field;
import io.rowlock.protocol.SentLetters;
import io.rowlock.protocol.acl.AclNames;
import io.rowlock.protocol.acl.AclOperation;
import io.rowlock.protocol.acl.PatternType;
import io.rowlock.protocol.acl.Permission;
import io.rowlock.protocol.acl.ResourceType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Reads the kind Team. It stands for ACLs: the membership, and ALL on each of the team's resources. */
final class TeamReader {

    private static final int TEAMS_MAX = 10_000;

    private record Resource(String team, Field declaration, ResourceType type, String name, boolean isPrefix) {

        boolean covers(Resource other) {
            return type == other.type && (isPrefix ? other.name.startsWith(name) : name.equals(other.name));
        }

        String describe() {
            return type.describe(name) + (isPrefix ? "*" : "");
        }
    }

    private final UniqueNames<String> names = new UniqueNames<>("team", TEAMS_MAX);
    private final List<Resource> all = new ArrayList<>();

    void read(Field resource, RightsReader rights) {
        Field spec = resource.get("spec").allowOnly("members", "topics", "groups", "transactionalIds");
        Field name = resource.get("metadata").get("name");
        String team = name.name();
        if (!AclNames.isTeamName(team)) {
            throw name.error(
                    "is not a team's name. Write up to 253 ASCII letters, digits, '.', '_' and '-', other than default.");
        }
        names.add(team, name);
        List<Resource> resources = new ArrayList<>();
        Map.of(
                        "topics",
                        ResourceType.TOPIC,
                        "groups",
                        ResourceType.GROUP,
                        "transactionalIds",
                        ResourceType.TRANSACTIONAL_ID)
                .forEach((field, type) -> spec.get(field).items().forEach(item -> add(resources, team, item, type)));
        if (spec.get("members").items().isEmpty()) {
            throw name.error("has no member, which would delete the ACLs that the team has granted."
                    + " To keep them, name another member. To delete them, remove the Team.");
        }
        for (Field member : spec.get("members").items()) {
            String principal = Vocabulary.principal(member);
            rights.add(
                    allow(principal, AclOperation.ALTER, ResourceType.USER, AclNames.TEAM_PREFIX + team, false),
                    member);
            for (Resource own : resources) {
                rights.add(allow(principal, AclOperation.ALL, own.type, own.name, own.isPrefix), own.declaration);
            }
        }
        all.addAll(resources);
    }

    /** A resource brings those that Rowlock names after it. */
    private static void add(List<Resource> resources, String team, Field item, ResourceType type) {
        boolean isPrefix = item.name().endsWith("*");
        String name = isPrefix ? item.name().substring(0, item.name().length() - 1) : item.name();
        if (name.isEmpty()) {
            throw item.error("would give the team every name. Write a name, or a prefix such as shop.*");
        }
        resources.add(new Resource(team, item, type, name, isPrefix));
        if (type == ResourceType.TOPIC && (isPrefix || name.startsWith("dead-letter-topic-"))) {
            addRedrives(resources, team, item, name, isPrefix);
        }
        if (type == ResourceType.GROUP) {
            resources.add(new Resource(team, item, type, "kafka-delayed-retry-topic-" + name, isPrefix));
            String redrives = RedriveTopic.prefix(name) + (isPrefix ? "" : ".");
            resources.add(new Resource(team, item, ResourceType.TOPIC, redrives, true));
            if (name.matches("[A-Za-z0-9._-]+")) {
                resources.add(new Resource(team, item, ResourceType.TOPIC, "dlq." + name, isPrefix));
                addRedrives(resources, team, item, "dlq." + name, isPrefix);
            }
        }
    }

    /** {@code rowlock redrive} stores its progress in a group, and writes with a transactional id of the same name. */
    private static void addRedrives(List<Resource> resources, String team, Field item, String topic, boolean isPrefix) {
        for (ResourceType type : List.of(ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)) {
            resources.add(new Resource(team, item, type, SentLetters.group(topic), isPrefix));
        }
    }

    private static AclBinding allow(
            String principal, AclOperation operation, ResourceType type, String name, boolean isPrefix) {
        PatternType pattern = isPrefix ? PatternType.PREFIXED : PatternType.LITERAL;
        return new AclBinding(type, pattern, name, principal, "*", operation, Permission.ALLOW);
    }

    /** The prefix {@code shop} also selects the topics of a team {@code shopping}, which is easy to overlook. */
    void checkOverlaps() {
        all.sort(Comparator.comparing(Resource::type)
                .thenComparing(Resource::name)
                .thenComparing(resource -> !resource.isPrefix));
        Resource outer = null;
        for (Resource each : all) {
            if (outer == null || !outer.covers(each)) {
                outer = each;
            } else if (!outer.team.equals(each.team)) {
                throw each.declaration.error("gives " + each.describe() + " to the team " + each.team + ", but "
                        + outer.declaration.location() + " gives " + outer.describe() + " to the team " + outer.team
                        + ". Narrow one of them.");
            }
        }
    }
}
