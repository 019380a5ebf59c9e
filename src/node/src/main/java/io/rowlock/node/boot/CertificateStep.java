package io.rowlock.node.boot;

import io.rowlock.node.config.NodeSettings;
import io.rowlock.node.tls.ListenerCertificates;
import io.rowlock.ports.Clock;

/** Loads the listeners' certificates, so that a node with an unusable one exits before it registers. */
record CertificateStep(ListenerCertificates certificates, NodeSettings settings, Clock clock) implements Step {

    @Override
    public String name() {
        return "certificates";
    }

    @Override
    public void start() {
        certificates.start(settings.listeners(), clock);
    }

    @Override
    public void stop() {
        certificates.stop();
    }
}
