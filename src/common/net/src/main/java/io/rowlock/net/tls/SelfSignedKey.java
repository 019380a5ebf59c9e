package io.rowlock.net.tls;

import static io.rowlock.net.tls.PemKeys.INTEGER;
import static io.rowlock.net.tls.PemKeys.OBJECT_ID;
import static io.rowlock.net.tls.PemKeys.SEQUENCE;
import static io.rowlock.net.tls.PemKeys.element;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.util.HexFormat;
import javax.security.auth.x500.X500Principal;

/** A generated key, with a certificate that never expires. The JDK has no public API that issues one, so this writes its DER. */
public record SelfSignedKey(PrivateKey key, X509Certificate certificate) {

    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final String ECDSA_WITH_SHA256 = "2a8648ce3d040302";

    public static SelfSignedKey generate(String distinguishedName) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        KeyPair pair = generator.generateKeyPair();
        byte[] name = new X500Principal(distinguishedName).getEncoded();
        byte[] algorithm = element(SEQUENCE, element(OBJECT_ID, HexFormat.of().parseHex(ECDSA_WITH_SHA256)));
        byte[] validity = element(
                SEQUENCE,
                element(UTC_TIME, "700101000000Z".getBytes(US_ASCII)),
                element(GENERALIZED_TIME, "99991231235959Z".getBytes(US_ASCII)));
        byte[] serialNumber = element(INTEGER, new byte[] {1});
        byte[] content = element(
                SEQUENCE,
                serialNumber,
                algorithm,
                name,
                validity,
                name,
                pair.getPublic().getEncoded());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(pair.getPrivate());
        signature.update(content);
        byte[] signed = element(SEQUENCE, content, algorithm, element(BIT_STRING, new byte[1], signature.sign()));
        return new SelfSignedKey(pair.getPrivate(), (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(signed)));
    }

    /** Returns the certificate's subject, and never the key. */
    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().getName();
    }
}
