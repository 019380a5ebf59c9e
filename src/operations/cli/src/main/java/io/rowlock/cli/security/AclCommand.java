package io.rowlock.cli.security;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.AclBinding;
import io.rowlock.admin.Acls;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.result.AclEntry;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Output;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code rowlock acl}. */
@RegisterForReflection
@Command(name = "acl", description = "List, create and delete ACLs.")
public final class AclCommand extends ClientCommand {

    private static final String NONE = "No ACL matches.";

    public AclCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "List the ACLs that match all given options.")
    int list(@Mixin AclOptions options) {
        return run(session -> {
            print(Acls.find(session, options.filter()));
            int others = Acls.find(session, options.filterOfEveryone()).size();
            if (others > 0) {
                terminal.note("The list omits " + Output.count(others, "matching ACL")
                        + " of User:*, which includes this user.");
            }
        });
    }

    @Command(description = "Create an ACL for each given resource and operation.")
    int create(@Mixin AclOptions options) {
        return run(session -> {
            List<AclBinding> acls = options.acls();
            Acls.create(session, acls);
            print(acls);
        });
    }

    @Command(description = "Delete the ACLs that 'list' shows for the same options.")
    int delete(@Mixin AclOptions options, @Mixin Preview preview) {
        return run(session -> {
            if (!options.namesPrincipalOrResource()) {
                throw CommandException.usage(
                        "Select the ACLs with --principal, --topic, --group, --transactional-id or --cluster.");
            }
            List<AclBinding> acls = Acls.find(session, options.filter());
            if (acls.isEmpty()) {
                throw CommandException.failed(NONE);
            }
            if (!preview.proceeds(
                    terminal,
                    Row.of(entries(acls), AclCommand::columns),
                    "Delete " + Output.count(acls.size(), "ACL") + "?")) {
                return;
            }
            Acls.delete(session, acls);
            print(acls);
        });
    }

    private void print(List<AclBinding> acls) {
        output().table(entries(acls), AclCommand::columns, NONE);
    }

    private static List<AclEntry> entries(List<AclBinding> acls) {
        return acls.stream().map(AclEntry::of).toList();
    }

    private static Row columns(AclEntry acl) {
        return new Row()
                .with("principal", acl.principal())
                .with("permission", Acls.label(acl.permission()))
                .with("operation", Acls.label(acl.operation()))
                .with("resourceType", Acls.label(acl.resourceType()))
                .with("pattern", Acls.label(acl.patternType()))
                .with("name", acl.resourceName())
                .with("host", acl.host());
    }
}
