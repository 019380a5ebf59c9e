package io.rowlock.cli.security;

import io.quarkus.runtime.annotations.RegisterForReflection;
import io.rowlock.admin.CommandException;
import io.rowlock.admin.DelegationTokens;
import io.rowlock.admin.Units;
import io.rowlock.cli.session.ClientCommand;
import io.rowlock.cli.terminal.Preview;
import io.rowlock.cli.terminal.Row;
import io.rowlock.cli.terminal.Terminal;
import io.rowlock.protocol.message.CreateDelegationTokenResponse;
import io.rowlock.protocol.message.DescribeDelegationTokenResponse.DescribedDelegationToken;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code rowlock token}. */
@RegisterForReflection
@Command(name = "token", description = "Create, list, renew and delete delegation tokens.")
public final class TokenCommand extends ClientCommand {

    public TokenCommand(Terminal terminal) {
        super(terminal);
    }

    @Command(description = "Create a token, and print its id and its HMAC, which is the password.")
    int create(
            @Option(names = "--owner", paramLabel = "USER", description = "Whose rights the token has. Default: yours.")
                    @Nullable
                    String owner,
            @Option(names = "--renewer", paramLabel = "USER", description = "A user who may renew it; repeatable.")
                    @Nullable
                    List<String> renewers,
            @Option(names = "--max-lifetime", paramLabel = "DURATION", description = "Default: the cluster's limit.")
                    @Nullable
                    String lifetime) {
        return run(session -> {
            CreateDelegationTokenResponse token = DelegationTokens.create(
                    session,
                    owner,
                    Objects.requireNonNullElse(renewers, List.of()),
                    millis("--max-lifetime", lifetime));
            output().details(row(
                            token.tokenId(), token.principalName(), token.expiryTimestampMs(), token.maxTimestampMs())
                    .with("hmac", Base64.getEncoder().encodeToString(token.hmac())));
        });
    }

    @Command(description = "List the tokens that you may describe, without their HMACs.")
    int list() {
        return run(session -> output().table(
                        DelegationTokens.list(session).stream()
                                .map(TokenCommand::row)
                                .toList(),
                        "There are no tokens."));
    }

    @Command(description = "Extend a token, at most to the end of its lifetime.")
    int renew(
            @Parameters(paramLabel = "ID", description = "The token.") String id,
            @Option(
                            names = "--period",
                            paramLabel = "DURATION",
                            description = "From now. Default: the cluster's expiry time.")
                    @Nullable
                    String period) {
        return run(session -> {
            long periodMs = millis("--period", period);
            Instant expiry =
                    Instant.ofEpochMilli(DelegationTokens.renew(session, DelegationTokens.find(session, id), periodMs));
            output().done(
                            new Row().with("id", id).with("expiresAt", expiry),
                            "The token " + id + " expires at " + expiry + ".");
        });
    }

    @Command(description = "End a token now.")
    int delete(@Parameters(paramLabel = "ID", description = "The token.") String id, @Mixin Preview preview) {
        return run(session -> {
            DescribedDelegationToken token = DelegationTokens.find(session, id);
            if (preview.proceeds(terminal, List.of(row(token)), "Delete this token?")) {
                DelegationTokens.delete(session, token);
                output().done(new Row().with("id", id), "Deleted the token " + id + ".");
            }
        });
    }

    private static long millis(String option, @Nullable String text) {
        if (text == null) {
            return DelegationTokens.DEFAULT_DURATION;
        }
        Duration duration = Units.duration(text);
        if (duration == null || duration.isZero()) {
            throw CommandException.usage(option + " is '" + text + "': write a duration such as 12h or 7d.");
        }
        return duration.toMillis();
    }

    private static Row row(DescribedDelegationToken token) {
        return row(token.tokenId(), token.principalName(), token.expiryTimestamp(), token.maxTimestamp())
                .with(
                        "renewers",
                        token.renewers().stream()
                                .map(each -> each.principalName())
                                .toList());
    }

    private static Row row(String id, String owner, long expiryMs, long maxMs) {
        return new Row()
                .with("id", id)
                .with("owner", owner)
                .with("expiresAt", Instant.ofEpochMilli(expiryMs))
                .with("renewableUntil", Instant.ofEpochMilli(maxMs));
    }
}
