package io.rowlock.cli.declaration;

import io.rowlock.cli.declaration.Declarations.Database;
import io.rowlock.cli.declaration.Declarations.User;
import io.rowlock.cli.yaml.Field;
import java.util.ArrayList;
import java.util.List;

/** Reads the kind Database. */
final class DatabaseReader {

    private static final int DATABASES_MAX = 100;

    final List<Database> databases = new ArrayList<>();
    private final UniqueNames<String> names = new UniqueNames<>("database name", DATABASES_MAX);

    void read(Field resource) {
        Field spec = resource.get("spec")
                .allowOnly("url", "username", "password", "grantedRoles", "principal", "tableOwner");
        Field name = resource.get("metadata").get("name");
        names.add(name.name(), name);
        Field principal = spec.get("principal");
        Field tableOwner = spec.get("tableOwner");
        databases.add(new Database(
                name.location(),
                name.name(),
                spec.get("url").name(),
                login(spec),
                principal.isMissing() ? "" : principal.name(),
                tableOwner.isMissing() ? null : login(tableOwner.allowOnly("username", "password")),
                spec.get("grantedRoles").items().stream()
                        .map(Field::name)
                        .distinct()
                        .sorted()
                        .toList()));
    }

    /** The password has no default file, because a KafkaUser with the same name would share it. */
    private static User login(Field login) {
        Field password = login.get("password");
        if (password.isAbsent()) {
            throw password.error("is missing. Write {valueFrom: {secretKeyRef: {name: SECRET, key: KEY}}}.");
        }
        User user = RightsReader.withPassword(login.get("username").name(), password);
        if (!user.isRequired()) {
            throw password.error("cannot be optional, because the nodes check the login.");
        }
        return user;
    }
}
