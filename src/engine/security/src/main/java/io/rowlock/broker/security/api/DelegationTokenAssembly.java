package io.rowlock.broker.security.api;

import io.rowlock.broker.api.MetadataUpdates;
import io.rowlock.broker.assembly.ApiRegistry;
import io.rowlock.broker.assembly.BrokerContext;
import io.rowlock.broker.assembly.FeatureAssembly;
import io.rowlock.broker.cluster.store.MetadataStore;
import io.rowlock.broker.config.security.DelegationTokenSettings;
import io.rowlock.broker.security.api.token.DelegationTokenApis;
import io.rowlock.broker.security.api.token.TokenRequests;
import io.rowlock.broker.security.sasl.DelegationTokenLogins;
import io.rowlock.broker.security.token.ExpiredTokenRemover;
import io.rowlock.broker.security.token.TokenKey;
import io.rowlock.broker.security.token.TokenRules;
import io.rowlock.ports.async.PeriodicTask;
import org.jspecify.annotations.Nullable;

/** The logins and APIs of delegation tokens, and the removal of expired ones. */
public final class DelegationTokenAssembly implements FeatureAssembly {

    private final DelegationTokenLogins logins;
    private final DelegationTokenApis apis;
    private final @Nullable PeriodicTask remover;

    public DelegationTokenAssembly(BrokerContext node) {
        DelegationTokenSettings settings = node.staticSettings().delegationTokens();
        TokenKey key = settings.secretKey() == null ? null : new TokenKey(settings.secretKey());
        MetadataStore store = node.stores().metadata();
        this.logins = new DelegationTokenLogins(key, node::image, node.access()::catchUp, node.clock());
        this.apis = new DelegationTokenApis(
                new TokenRequests(
                        key,
                        node::image,
                        store,
                        new MetadataUpdates(node::applied),
                        node.clock(),
                        node.threads().readers()),
                new TokenRules(settings),
                node.threads().readers());
        this.remover = key == null
                ? null
                : ExpiredTokenRemover.task(
                        node::image, store, node.clock(), node.scheduler(), settings.checkInterval());
    }

    DelegationTokenLogins logins() {
        return logins;
    }

    @Override
    public void start() {
        if (remover != null) {
            remover.start();
        }
    }

    @Override
    public void stop() {
        if (remover != null) {
            remover.stop();
        }
    }

    @Override
    public void serve(ApiRegistry registry) {
        apis.register(registry.table());
    }
}
