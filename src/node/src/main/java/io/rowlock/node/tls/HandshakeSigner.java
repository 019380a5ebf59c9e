package io.rowlock.node.tls;

import io.netty.handler.ssl.OpenSslPrivateKeyMethod;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import javax.net.ssl.SSLEngine;

/**
 * Signs BoringSSL's handshakes with the JDK. Netty runs this as a task on the handshake pool, whereas BoringSSL itself
 * would sign on the event loop. The signature is most of a handshake's CPU time.
 */
final class HandshakeSigner implements OpenSslPrivateKeyMethod {
    private final PrivateKey key;

    HandshakeSigner(PrivateKey key) {
        this.key = key;
    }

    static boolean supports(PrivateKey key) {
        return key.getAlgorithm().equals("RSA") || key.getAlgorithm().equals("EC");
    }

    /** @param scheme a SignatureScheme of TLS 1.3 */
    @Override
    public byte[] sign(SSLEngine engine, int scheme, byte[] input) throws GeneralSecurityException {
        Signature signature = switch (scheme) {
            case 0x0401 -> Signature.getInstance("SHA256withRSA");
            case 0x0501 -> Signature.getInstance("SHA384withRSA");
            case 0x0601 -> Signature.getInstance("SHA512withRSA");
            case 0x0403 -> Signature.getInstance("SHA256withECDSA");
            case 0x0503 -> Signature.getInstance("SHA384withECDSA");
            case 0x0603 -> Signature.getInstance("SHA512withECDSA");
            case 0x0804 -> pss(256);
            case 0x0805 -> pss(384);
            case 0x0806 -> pss(512);
            default ->
                throw new GeneralSecurityException(
                        "the signature scheme 0x" + Integer.toHexString(scheme) + " is not supported");
        };
        signature.initSign(key);
        signature.update(input);
        return signature.sign();
    }

    private static Signature pss(int bits) throws GeneralSecurityException {
        String hash = "SHA-" + bits;
        Signature signature = Signature.getInstance("RSASSA-PSS");
        signature.setParameter(new PSSParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), bits / Byte.SIZE, 1));
        return signature;
    }

    @Override
    public byte[] decrypt(SSLEngine engine, byte[] input) throws GeneralSecurityException {
        throw new GeneralSecurityException("RSA key exchange is not supported, because it has no forward secrecy");
    }
}
