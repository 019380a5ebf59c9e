package io.rowlock.testkit;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.security.auth.x500.X500Principal;

/** A generated key and its certificate. The JDK has no public API that issues certificates, so this writes their DER. */
public record TestCertificate(PrivateKey key, X509Certificate certificate) {

    /** The password of all key stores. */
    public static final String PASSWORD = "test-password";

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final String ECDSA_WITH_SHA256 = "300a06082a8648ce3d040302";
    private static final String VERSION_3 = "a003020102";
    private static final String IS_AUTHORITY = "300f0603551d130101ff040530030101ff";
    private static final String SUBJECT_ALT_NAME = "0603551d11";
    private static final Duration VALIDITY = Duration.ofDays(90);

    /** Creates a self-signed certificate authority. */
    public static TestCertificate authority(String distinguishedName) throws GeneralSecurityException {
        KeyPair pair = keyPair("EC");
        X500Principal name = new X500Principal(distinguishedName);
        return sign(pair, name, pair.getPrivate(), name, inFuture(VALIDITY.multipliedBy(2)), hex(IS_AUTHORITY));
    }

    /** Certifies the name and the key of an authority, which may be this one, for another time. */
    public TestCertificate renew(TestCertificate authority, Duration validFor) throws GeneralSecurityException {
        return sign(
                new KeyPair(authority.certificate.getPublicKey(), authority.key),
                authority.certificate.getSubjectX500Principal(),
                key,
                certificate.getSubjectX500Principal(),
                inFuture(validFor),
                hex(IS_AUTHORITY));
    }

    /** Issues the certificate of another authority. */
    public TestCertificate intermediate(String distinguishedName) throws GeneralSecurityException {
        return sign(
                keyPair("EC"),
                new X500Principal(distinguishedName),
                key,
                certificate.getSubjectX500Principal(),
                inFuture(VALIDITY),
                hex(IS_AUTHORITY));
    }

    /** Issues a certificate for localhost and 127.0.0.1, which servers and clients can use. */
    public TestCertificate issue(String distinguishedName) throws GeneralSecurityException, IOException {
        return issue(distinguishedName, "EC", VALIDITY, "localhost", "127.0.0.1");
    }

    /**
     * @param algorithm RSA, Ed25519, EC for the curve P-256, or EC-384 and EC-521 for the larger ones
     * @param validFor negative for a certificate that has expired
     * @param hosts at least one host name or IPv4 address
     */
    public TestCertificate issue(String distinguishedName, String algorithm, Duration validFor, String... hosts)
            throws GeneralSecurityException, IOException {
        byte[][] names = new byte[hosts.length][];
        for (int i = 0; i < hosts.length; i++) {
            names[i] = hosts[i].matches("[0-9.]+")
                    ? der(0x87, InetAddress.getByName(hosts[i]).getAddress())
                    : der(0x82, hosts[i].getBytes(US_ASCII));
        }
        return sign(
                keyPair(algorithm),
                new X500Principal(distinguishedName),
                key,
                certificate.getSubjectX500Principal(),
                inFuture(validFor),
                der(SEQUENCE, hex(SUBJECT_ALT_NAME), der(OCTET_STRING, der(SEQUENCE, names))));
    }

    /** Returns this authority's list of revoked certificates. */
    public String revocationListPem(TestCertificate revoked) throws GeneralSecurityException {
        byte[] now = time(Instant.now());
        byte[] serial = der(0x02, revoked.certificate.getSerialNumber().toByteArray());
        byte[] content = der(
                SEQUENCE,
                hex(ECDSA_WITH_SHA256),
                certificate.getSubjectX500Principal().getEncoded(),
                now,
                der(SEQUENCE, der(SEQUENCE, serial, now)));
        return pem("X509 CRL", signed(content, key));
    }

    private static byte[] signed(byte[] content, PrivateKey signer) throws GeneralSecurityException {
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(signer);
        signature.update(content);
        return der(SEQUENCE, content, hex(ECDSA_WITH_SHA256), der(0x03, new byte[1], signature.sign()));
    }

    public String certificatePem() throws GeneralSecurityException {
        return pem("CERTIFICATE", certificate.getEncoded());
    }

    /** Returns the key in PKCS #8 form. */
    public String keyPem() {
        return pem("PRIVATE KEY", key.getEncoded());
    }

    /** Returns a PKCS12 store with the key and the certificate. */
    public KeyStore keyStore() throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        store.setKeyEntry("key", key, PASSWORD.toCharArray(), new Certificate[] {certificate});
        return store;
    }

    /** Returns a PKCS12 store that trusts this certificate. */
    public KeyStore trustStore() throws GeneralSecurityException, IOException {
        KeyStore store = emptyStore();
        store.setCertificateEntry("authority", certificate);
        return store;
    }

    public KeyManagerFactory keyManagers() throws GeneralSecurityException, IOException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(keyStore(), PASSWORD.toCharArray());
        return factory;
    }

    public TrustManagerFactory trustManagers() throws GeneralSecurityException, IOException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trustStore());
        return factory;
    }

    /** Writes {@link #keyStore()} or {@link #trustStore()}, and returns the file. */
    public static Path write(KeyStore store, Path file) throws GeneralSecurityException, IOException {
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return file;
    }

    /** Like {@link #write}, in the JKS format. */
    public static Path writeJks(KeyStore store, Path file) throws GeneralSecurityException, IOException {
        KeyStore jks = KeyStore.getInstance("JKS");
        jks.load(null, null);
        for (String alias : Collections.list(store.aliases())) {
            var protection = store.isKeyEntry(alias) ? new KeyStore.PasswordProtection(PASSWORD.toCharArray()) : null;
            jks.setEntry(alias, store.getEntry(alias, protection), protection);
        }
        return write(jks, file);
    }

    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static KeyPair keyPair(String algorithm) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm.replaceFirst("-.*", ""));
        generator.initialize(
                switch (algorithm) {
                    case "RSA" -> 2048;
                    case "Ed25519" -> 255;
                    case "EC-384" -> 384;
                    case "EC-521" -> 521;
                    default -> 256;
                });
        return generator.generateKeyPair();
    }

    private static Instant inFuture(Duration time) {
        return Instant.now().plus(time);
    }

    private static TestCertificate sign(
            KeyPair pair, X500Principal subject, PrivateKey signer, X500Principal issuer, Instant end, byte[] extension)
            throws GeneralSecurityException {
        byte[] content = der(
                SEQUENCE,
                hex(VERSION_3),
                der(0x02, new BigInteger(63, new SecureRandom()).toByteArray()),
                hex(ECDSA_WITH_SHA256),
                issuer.getEncoded(),
                der(SEQUENCE, time(inFuture(VALIDITY.negated())), time(end)),
                subject.getEncoded(),
                pair.getPublic().getEncoded(),
                der(0xa3, der(SEQUENCE, extension)));
        byte[] signed = signed(content, signer);
        return new TestCertificate(pair.getPrivate(), (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed)));
    }

    private static byte[] time(Instant instant) {
        String utcTime = DateTimeFormatter.ofPattern("yyMMddHHmmss'Z'").format(instant.atOffset(ZoneOffset.UTC));
        return der(0x17, utcTime.getBytes(US_ASCII));
    }

    static byte[] der(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.size() > 0xff) {
            out.write(0x82);
            out.write(content.size() >> 8);
        } else if (content.size() > 0x7f) {
            out.write(0x81);
        }
        out.write(content.size());
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    static String pem(String type, byte[] content) {
        String lines = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
