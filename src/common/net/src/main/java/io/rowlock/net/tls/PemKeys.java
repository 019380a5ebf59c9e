package io.rowlock.net.tls;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads an unencrypted private key and its certificates from PEM text. It takes PKCS #8, and also PKCS #1 and SEC 1, which
 * cert-manager writes by default. Other blocks are skipped, and no message quotes the text.
 */
public final class PemKeys {

    private static final int TEXT_CHARS_MAX = 1 << 20;
    private static final Pattern KEY = Pattern.compile(
            "-----BEGIN ((?!ENCRYPTED)[A-Z0-9 ]{0,16})PRIVATE KEY-----([^-]*+)-----END \\1PRIVATE KEY-----");
    private static final Pattern CERTIFICATE =
            Pattern.compile("-----BEGIN [A-Z0-9 ]{0,16}CERTIFICATE-----([^-]*+)-----END");

    static final int SEQUENCE = 0x30;
    static final int INTEGER = 0x02;
    private static final int OCTET_STRING = 0x04;
    static final int OBJECT_ID = 0x06;
    private static final int CURVE = 0xa0;

    private static final String RSA = "2a864886f70d010101";
    private static final String EC = "2a8648ce3d0201";

    private PemKeys() {}

    /** Returns the first key. */
    public static PrivateKey key(String pem) throws GeneralSecurityException {
        Matcher block = KEY.matcher(bounded(pem));
        if (!block.find()) {
            throw new KeyException("there is no unencrypted private key in PKCS #8, PKCS #1 or SEC 1 form");
        }
        byte[] content = decode(block.group(2));
        byte[] pkcs8 = switch (isPkcs8(content) ? "" : block.group(1)) {
            case "RSA " -> wrap(RSA, new byte[] {0x05, 0}, content);
            case "EC " -> wrap(EC, find(find(content, SEQUENCE), CURVE), content);
            default -> content;
        };
        return KeyFactory.getInstance(algorithm(pkcs8)).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
    }

    /** Some programs write PKCS #8 under the label of the algorithm. Only that form has a sequence after its version. */
    private static boolean isPkcs8(byte[] key) throws KeyException {
        byte[] fields = find(key, SEQUENCE);
        return fields.length > 3 && fields[3] == SEQUENCE;
    }

    /** Returns at least one certificate, in the order of the text. */
    public static List<X509Certificate> certificates(String pem) throws GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> found = new ArrayList<>();
        for (Matcher block = CERTIFICATE.matcher(bounded(pem)); block.find(); ) {
            found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(decode(block.group(1)))));
        }
        if (found.isEmpty()) {
            throw new CertificateException("there is no PEM certificate");
        }
        return found;
    }

    private static String bounded(String pem) throws GeneralSecurityException {
        if (pem.length() > TEXT_CHARS_MAX) {
            throw new GeneralSecurityException("the PEM text is larger than 1 MiB");
        }
        return pem;
    }

    private static byte[] decode(String base64) throws GeneralSecurityException {
        try {
            return Base64.getMimeDecoder().decode(base64);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("a PEM block is not Base64", e);
        }
    }

    private static String algorithm(byte[] pkcs8) throws KeyException {
        byte[] id = find(find(find(pkcs8, SEQUENCE), SEQUENCE), OBJECT_ID);
        return switch (HexFormat.of().formatHex(id)) {
            case RSA -> "RSA";
            case EC -> "EC";
            case "2b6570", "2b6571" -> "EdDSA";
            case "2a8648ce380401" -> "DSA";
            default -> throw new KeyException("the private key is not an RSA, EC or EdDSA key");
        };
    }

    /** Returns the PKCS #8 structure around a key. */
    private static byte[] wrap(String algorithm, byte[] parameters, byte[] key) {
        return element(
                SEQUENCE,
                element(INTEGER, new byte[1]),
                element(SEQUENCE, element(OBJECT_ID, HexFormat.of().parseHex(algorithm)), parameters),
                element(OCTET_STRING, key));
    }

    /** Writes DER, which has the length in as few bytes as possible. */
    static byte[] element(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        int lengthBytes = length < 0x80 ? 0 : Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
        ByteBuffer out = ByteBuffer.allocate(2 + lengthBytes + length);
        out.put((byte) tag).put((byte) (lengthBytes == 0 ? length : 0x80 | lengthBytes));
        for (int i = lengthBytes - 1; i >= 0; i--) {
            out.put((byte) (length >> (Byte.SIZE * i)));
        }
        for (byte[] part : parts) {
            out.put(part);
        }
        return out.array();
    }

    /** Returns the content of the first DER element that has this tag. */
    private static byte[] find(byte[] elements, int tag) throws KeyException {
        ByteBuffer in = ByteBuffer.wrap(elements);
        while (in.remaining() >= 2) {
            int found = Byte.toUnsignedInt(in.get());
            int length = length(in);
            if (length < 0 || length > in.remaining()) {
                break;
            }
            byte[] content = new byte[length];
            in.get(content);
            if (found == tag) {
                return content;
            }
        }
        throw new KeyException("the private key is malformed");
    }

    /** Returns -1 for a length that is cut off or too large. */
    private static int length(ByteBuffer in) {
        int first = Byte.toUnsignedInt(in.get());
        if (first < 0x80) {
            return first;
        }
        int count = first - 0x80;
        if (count > 3 || count > in.remaining()) {
            return -1;
        }
        int length = 0;
        for (int i = 0; i < count; i++) {
            length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
        }
        return length;
    }
}
