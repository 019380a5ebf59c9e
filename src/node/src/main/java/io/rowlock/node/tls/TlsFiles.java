package io.rowlock.node.tls;

import io.quarkus.tls.runtime.CertificateRecorder;
import io.quarkus.tls.runtime.KeyStoreAndKeyCertOptions;
import io.quarkus.tls.runtime.TrustStoreAndTrustOptions;
import io.quarkus.tls.runtime.config.TlsBucketConfig;
import io.quarkus.tls.runtime.config.TlsConfigUtils;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CRL;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509KeyManager;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of one configuration in Quarkus' TLS registry. It calls the registry's loaders directly, because the
 * registry's own reload hides the cause of a failure and accepts an expired certificate. All methods block.
 *
 * @param name the configuration's name in the registry
 */
record TlsFiles(Vertx vertx, String name, TlsBucketConfig config) {

    /** Returns a value that changes with the content of any file. It is far cheaper than {@link #load}. */
    String fingerprint() throws GeneralSecurityException {
        List<Path> files = new ArrayList<>(revocationLists());
        config.keyStore().ifPresent(store -> {
            store.pem()
                    .ifPresent(pem ->
                            pem.keyCerts().values().forEach(pair -> files.addAll(List.of(pair.key(), pair.cert()))));
            store.p12().ifPresent(p12 -> files.add(p12.path()));
            store.jks().ifPresent(jks -> files.add(jks.path()));
        });
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        config.trustStore().ifPresent(store -> {
            store.pem()
                    .ifPresent(pem -> pem.toOptions().getCertValues().stream()
                            .map(Buffer::getBytes)
                            .forEach(digest::update));
            store.p12().ifPresent(p12 -> files.add(p12.path()));
            store.jks().ifPresent(jks -> files.add(jks.path()));
        });
        files.forEach(file -> digest.update(TlsConfigUtils.read(file)));
        return HexFormat.of().formatHex(digest.digest());
    }

    TlsMaterial load() throws Exception {
        KeyStoreAndKeyCertOptions store = CertificateRecorder.getKeyStore(config, vertx, name);
        if (store == null) {
            throw new GeneralSecurityException("it has no key-store");
        }
        List<String> aliases = new ArrayList<>();
        for (String alias : Collections.list(store.keyStore.aliases())) {
            if (store.keyStore.isKeyEntry(alias)) {
                aliases.add(alias);
            }
        }
        if (aliases.size() != 1) {
            throw new GeneralSecurityException(
                    "its key-store has " + aliases.size() + " private keys, and a listener takes exactly 1");
        }
        X509KeyManager keys =
                (X509KeyManager) store.options.getKeyManagerFactory(vertx).getKeyManagers()[0];
        return new TlsMaterial(
                keys.getPrivateKey(aliases.get(0)), List.of(keys.getCertificateChain(aliases.get(0))), trust());
    }

    private @Nullable TrustManagerFactory trust() throws GeneralSecurityException {
        if (config.trustAll()) {
            throw new GeneralSecurityException("trust-all would accept any certificate, so a listener cannot use it");
        }
        TrustStoreAndTrustOptions store = CertificateRecorder.getTrustStore(config, vertx, name);
        if (store == null) {
            if (!revocationLists().isEmpty()) {
                throw new GeneralSecurityException("certificate-revocation-list needs a trust-store");
            }
            return null;
        }
        List<CRL> revoked = new ArrayList<>();
        for (Path file : revocationLists()) {
            var lists = CertificateFactory.getInstance("X.509")
                    .generateCRLs(new ByteArrayInputStream(TlsConfigUtils.read(file)));
            if (lists.isEmpty()) {
                throw new GeneralSecurityException(file + " contains no certificate revocation list");
            }
            revoked.addAll(lists);
        }
        return RevocationCheck.trustManagers(store.trustStore, revoked);
    }

    private List<Path> revocationLists() {
        return config.certificateRevocationList().orElse(List.of());
    }
}
