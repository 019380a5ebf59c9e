package io.rowlock.cli;

import io.rowlock.cli.apply.ApplyCommand;
import io.rowlock.cli.cluster.ClusterCommand;
import io.rowlock.cli.cluster.DoctorCommand;
import io.rowlock.cli.database.DatabaseCommand;
import io.rowlock.cli.export.ExportCommand;
import io.rowlock.cli.group.GroupCommand;
import io.rowlock.cli.link.LinkCommand;
import io.rowlock.cli.profile.ProfileCommand;
import io.rowlock.cli.records.ConsumeCommand;
import io.rowlock.cli.records.ProduceCommand;
import io.rowlock.cli.records.RedriveCommand;
import io.rowlock.cli.schema.SchemaCommand;
import io.rowlock.cli.security.AclCommand;
import io.rowlock.cli.security.QuotaCommand;
import io.rowlock.cli.security.TokenCommand;
import io.rowlock.cli.security.UserCommand;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.cli.topic.TopicCommand;
import io.rowlock.cli.transaction.TransactionCommand;
import java.util.List;

/** The commands that talk to a running cluster. */
public final class ClientCommands {

    private ClientCommands() {}

    public static List<Object> all(Terminal terminal) {
        return List.of(
                new TopicCommand(terminal),
                new ProduceCommand(terminal),
                new ConsumeCommand(terminal),
                new RedriveCommand(terminal),
                new GroupCommand(terminal),
                new TransactionCommand(terminal),
                new SchemaCommand(terminal),
                new UserCommand(terminal),
                new TokenCommand(terminal),
                new AclCommand(terminal),
                new QuotaCommand(terminal),
                new ApplyCommand(terminal),
                new ExportCommand(terminal),
                new ClusterCommand(terminal),
                new DatabaseCommand(terminal),
                new DoctorCommand(terminal),
                new LinkCommand(terminal),
                new ProfileCommand(terminal));
    }
}
