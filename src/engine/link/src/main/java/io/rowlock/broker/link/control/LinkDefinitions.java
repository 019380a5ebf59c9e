package io.rowlock.broker.link.control;

import io.rowlock.broker.access.acl.CopiedAcls;
import io.rowlock.broker.cluster.image.EntryEditor;
import io.rowlock.broker.cluster.link.LinkDefinition;
import io.rowlock.broker.cluster.link.LinkDefinition.Mode;
import io.rowlock.broker.cluster.link.LinkedTopic;
import io.rowlock.broker.link.acl.RemovedDenies;
import io.rowlock.broker.link.source.LinkClient;
import io.rowlock.broker.link.source.LinkException;
import io.rowlock.broker.link.source.LinkKeys;
import io.rowlock.broker.link.spi.LinkEnvironment;
import io.rowlock.ports.async.Stages;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.AlterLinkResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Checks, creates, changes and deletes the definitions of links, on the coordinator. Failures are {@link LinkException}s. */
record LinkDefinitions(LinkEnvironment node, LinkCoordinator coordinator) {

    private static final int LINKS_MAX = 32;
    private static final Duration FIRST_PASS_TIMEOUT = Duration.ofSeconds(5);

    CompletionStage<AlterLinkResponse> check(AlterLinkRequest request) {
        LinkDefinition stored = LinkDefinition.in(node.image()).get(request.name());
        if (stored == null && request.settings().isEmpty()) {
            throw notFound(request.name());
        }
        return check(edit(stored == null ? empty(request.name()) : stored, request.settings()))
                .thenApply(LinkDefinitions::response);
    }

    private CompletionStage<LinkCheck.Result> check(LinkDefinition link) {
        LinkClient client = node.ports().open(link, node.clock());
        return new LinkCheck(node, client)
                .run()
                .whenComplete((result, failure) -> client.source().close());
    }

    private static AlterLinkResponse response(LinkCheck.Result result) {
        return new AlterLinkResponse().setTopics(result.topics()).setFindings(result.findings());
    }

    CompletionStage<AlterLinkResponse> create(AlterLinkRequest request) {
        if (!request.name().matches("[a-zA-Z0-9][a-zA-Z0-9._-]{0,99}")) {
            throw LinkException.invalid(
                    "a link's name has up to 100 letters, digits, periods, underscores and hyphens, and begins with a letter or digit");
        }
        LinkDefinition wanted = edit(empty(request.name()), request.settings());
        Function<Map<String, LinkDefinition>, Optional<LinkException>> rejection = links -> {
            LinkDefinition stored = links.get(wanted.name());
            if (stored == null) {
                return links.size() < LINKS_MAX
                        ? Optional.empty()
                        : Optional.of(LinkException.invalid("a cluster has at most " + LINKS_MAX + " links"));
            }
            // A repeat after a lost response succeeds.
            return stored.mode() == Mode.RUNNING
                            && node.ports()
                                    .keys()
                                    .decryptIfPossible(stored)
                                    .settings()
                                    .equals(wanted.settings())
                    ? Optional.empty()
                    : Optional.of(new LinkException(
                            ErrorCode.DUPLICATE_RESOURCE,
                            "the link " + wanted.name() + " exists. Choose another name, or run rowlock link alter"));
        };
        rejection.apply(LinkDefinition.in(node.image())).ifPresent(e -> {
            throw e;
        });
        return checkAndStore(wanted, rejection);
    }

    CompletionStage<AlterLinkResponse> update(AlterLinkRequest request) {
        LinkDefinition stored = coordinator.session(request.name()).definition();
        return checkAndStore(
                edit(stored, request.settings()),
                links -> stored.equals(links.get(stored.name()))
                        ? Optional.empty()
                        : Optional.of(new LinkException(ErrorCode.NOT_CONTROLLER, "the link has changed meanwhile")));
    }

    private CompletionStage<AlterLinkResponse> checkAndStore(
            LinkDefinition wanted, Function<Map<String, LinkDefinition>, Optional<LinkException>> rejection) {
        return check(wanted)
                .thenCompose(result ->
                        releaseFormerTopics(wanted.name(), result.topics()).thenApply(done -> result))
                .thenCompose(result -> new CredentialEncryption(node)
                        .prepare(new LinkDefinition(
                                wanted.name(), wanted.mode(), result.sourceClusterId(), wanted.settings()))
                        .thenCompose(link -> change(entries -> {
                            Optional<LinkException> rejected = rejection.apply(entries.get(LinkDefinition.STORED));
                            if (rejected.isEmpty()) {
                                link.storeIn(entries);
                            }
                            return rejected;
                        }))
                        .thenCompose(done -> Stages.atMost(
                                coordinator.session(wanted.name()).pass().toCompletableFuture(),
                                FIRST_PASS_TIMEOUT,
                                node.scheduler()))
                        .thenApply(done -> response(result)));
    }

    /** Promoted topics keep the name of their link. A new link with that name would count them as its own. */
    private CompletionStage<Void> releaseFormerTopics(String name, List<String> selected) {
        List<LocalTopic> former =
                LinkDefinition.in(node.image()).containsKey(name) ? List.of() : LocalTopic.of(node.image(), name);
        return LocalTopic.commit(
                node,
                former.stream()
                        .filter(topic -> topic.link().state().isFinal() && !selected.contains(topic.name()))
                        .map(topic -> topic.change(configs -> LinkedTopic.withLinkName(configs, name + " (deleted)")))
                        .toList());
    }

    private static LinkDefinition empty(String name) {
        return new LinkDefinition(name, Mode.RUNNING, "", Map.of());
    }

    private LinkDefinition edit(LinkDefinition encrypted, List<LinkSetting> changes) {
        if (changes.stream().map(LinkSetting::value).anyMatch(value -> value != null && LinkKeys.isEncrypted(value))) {
            throw LinkException.invalid("a setting has an encrypted value. Give the credential itself");
        }
        LinkDefinition stored = node.ports().keys().decryptIfPossible(encrypted);
        Map<String, String> next = new TreeMap<>(stored.settings());
        changes.forEach(change -> next.compute(change.name(), (name, before) -> change.value()));
        Set<String> given = changes.stream().map(LinkSetting::name).collect(Collectors.toSet());
        requireCredentialsAgain(
                stored.settings(),
                next,
                given,
                name -> name.equals(LinkSettingNames.SOURCE) || LinkSettingNames.isSecurity(name));
        requireCredentialsAgain(stored.settings(), next, given, name -> name.startsWith("schema.registry."));
        return new LinkDefinition(stored.name(), stored.mode(), stored.sourceClusterId(), next);
    }

    /** Otherwise a user could read the stored password, by pointing the link at a server of their own. */
    private static void requireCredentialsAgain(
            Map<String, String> before, Map<String, String> next, Set<String> given, Predicate<String> related) {
        boolean changed =
                given.stream().filter(related).anyMatch(name -> !Objects.equals(before.get(name), next.get(name)));
        List<String> kept = before.keySet().stream()
                .filter(name -> related.test(name) && !LinkSettingNames.isShown(name) && !given.contains(name))
                .toList();
        if (changed && !kept.isEmpty()) {
            throw LinkException.invalid(
                    "a change of an address or a security setting needs all credentials again. Also set "
                            + String.join(", ", kept));
        }
    }

    /** Sets the mode, if the link has one of the modes {@code from}. */
    CompletionStage<Void> setMode(String name, Set<Mode> from, Mode mode) {
        return change(entries -> {
            LinkDefinition stored = entries.get(LinkDefinition.STORED).get(name);
            if (stored == null) {
                return Optional.of(notFound(name));
            }
            if (stored.mode() != mode && !from.contains(stored.mode())) {
                return Optional.of(LinkException.invalid(
                        "the link " + name + " is " + stored.mode().label() + ", and cannot become " + mode.label()));
            }
            stored.with(mode).storeIn(entries);
            return Optional.empty();
        });
    }

    CompletionStage<Void> delete(String name) {
        List<String> linked = coordinator.session(name).topics().stream()
                .filter(topic -> !topic.link().state().isFinal())
                .map(LocalTopic::name)
                .limit(10)
                .toList();
        if (!linked.isEmpty()) {
            throw LinkException.invalid("the link " + name + " still copies " + String.join(", ", linked)
                    + ". Promote it or fail it over first, or pause it and delete its topics");
        }
        return node.metadata().updateEntries(entries -> {
            entries.update(LinkDefinition.STORED, Map.of(), Set.of(List.of(name)));
            new CopiedAcls(name).release(entries);
            RemovedDenies.forget(entries, name);
            GroupSettingsSync.forget(entries, name);
            LastingFindings.forget(entries, name);
        });
    }

    private CompletionStage<Void> change(Function<EntryEditor, Optional<LinkException>> rule) {
        return node.metadata()
                .store()
                .updateEntries(rule)
                .thenCompose(committed -> committed
                        .result()
                        .map(e -> (CompletionStage<Void>) CompletableFuture.<Void>failedFuture(e))
                        .orElseGet(() -> node.metadata().applied().apply(committed.version())));
    }

    private static LinkException notFound(String name) {
        return new LinkException(ErrorCode.RESOURCE_NOT_FOUND, "there is no link " + name + ". Run rowlock link list");
    }
}
