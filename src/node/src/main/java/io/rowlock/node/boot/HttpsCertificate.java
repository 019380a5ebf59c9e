package io.rowlock.node.boot;

import io.quarkus.vertx.http.HttpServerOptionsCustomizer;
import io.rowlock.node.config.ListenerSettings;
import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.tls.ListenerCertificates;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.KeyCertOptions;
import jakarta.inject.Singleton;

/**
 * Lets HTTPS follow the renewals of the listener whose certificate it shares. Quarkus' own reload would accept files that the listener
 * rejects, and Vert.x drops the connections that arrive during such a reload.
 */
@Singleton
class HttpsCertificate implements HttpServerOptionsCustomizer {

    private final ListenerCertificates certificates;

    HttpsCertificate(ListenerCertificates certificates) {
        this.certificates = certificates;
    }

    @Override
    public void customizeHttpsServer(HttpServerOptions options) {
        NodeSettings settings = Rowlock.settings();
        ListenerSettings listener =
                settings == null ? null : settings.httpServer().certified();
        if (listener != null) {
            options.setKeyCertOptions(KeyCertOptions.wrap(certificates.serverKey(listener.name())));
        }
    }
}
