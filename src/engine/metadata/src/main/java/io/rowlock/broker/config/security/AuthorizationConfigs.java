package io.rowlock.broker.config.security;

import io.rowlock.broker.config.definition.Setting;
import io.rowlock.broker.config.definition.SettingType;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Broker settings of authorization. */
public final class AuthorizationConfigs {

    public static final Setting SUPER_USERS = Setting.named("super.users", SettingType.STRING, "")
            .validatedBy(value -> principals(value).stream().allMatch(principal -> principal.indexOf(':') > 0)
                    ? null
                    : "principals separated by semicolons, such as User:alice;User:bob")
            .documented("The principals that no ACL restricts, separated by semicolons.");

    public static final Setting ALLOW_EVERYONE_IF_NO_ACL_FOUND = Setting.named(
                    "allow.everyone.if.no.acl.found", SettingType.BOOLEAN, "false")
            .documented("Whether a resource that no ACL covers is open to all principals.");

    public static final List<Setting> ALL = List.of(SUPER_USERS, ALLOW_EVERYONE_IF_NO_ACL_FOUND);

    private AuthorizationConfigs() {}

    public static Set<String> principals(String value) {
        return Arrays.stream(value.split(";"))
                .map(String::trim)
                .filter(principal -> !principal.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
