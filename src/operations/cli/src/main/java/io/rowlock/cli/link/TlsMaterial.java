package io.rowlock.cli.link;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;

import io.rowlock.admin.CommandException;
import io.rowlock.net.credentials.KeyStores;
import io.rowlock.net.tls.PemKeys;
import io.rowlock.ports.settings.TextFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Turns PEM, JKS and PKCS12 files into PEM text, because nodes read no file for a link. The content decides the format. */
final class TlsMaterial {

    private static final int FILE_BYTES_MAX = 1 << 20;
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String ENCRYPTED_KEY = "ENCRYPTED PRIVATE KEY";
    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern BLOCK = Pattern.compile(BEGIN + "([A-Z ]++)-----([^-]*+)-----END \\1-----");

    /** A client's certificate chain and its key, as PEM text. */
    record Identity(String chain, String key) {

        boolean isEncrypted() {
            return key.startsWith(BEGIN + ENCRYPTED_KEY);
        }

        @Override
        public String toString() {
            return "a certificate chain and its key";
        }
    }

    private TlsMaterial() {}

    /** Returns the certificates in a trust store. */
    static String trusted(String file, @Nullable String password) {
        try {
            String text = text(file);
            if (text.contains(BEGIN)) {
                return certificates(text, file);
            }
            KeyStore store = KeyStores.load(Path.of(file), password);
            StringBuilder certificates = new StringBuilder();
            for (String alias : Collections.list(store.aliases())) {
                Certificate certificate = store.getCertificate(alias);
                if (certificate != null) {
                    certificates.append(pem(CERTIFICATE, certificate.getEncoded()));
                }
            }
            if (certificates.isEmpty()) {
                throw new KeyStoreException("it has no certificate, or needs a password");
            }
            return certificates.toString();
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw unreadable("trust store", file, e);
        }
    }

    /**
     * Returns the only key in a key store, with its chain.
     *
     * @param keyPassword null if it is the store's password
     */
    static Identity identity(String file, @Nullable String password, @Nullable String keyPassword) {
        try {
            String text = text(file);
            if (text.contains(BEGIN)) {
                return new Identity(certificates(text, file), key(text, file));
            }
            if (password == null) {
                throw new KeyStoreException("ssl.keystore.password is missing");
            }
            KeyStore store = KeyStores.load(Path.of(file), password);
            String alias = onlyKeyAlias(store);
            StringBuilder chain = new StringBuilder();
            for (Certificate certificate : store.getCertificateChain(alias)) {
                chain.append(pem(CERTIFICATE, certificate.getEncoded()));
            }
            char[] secret = (keyPassword == null ? password : keyPassword).toCharArray();
            return new Identity(
                    chain.toString(), pem(KEY, store.getKey(alias, secret).getEncoded()));
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            throw unreadable("key store", file, e);
        }
    }

    private static String onlyKeyAlias(KeyStore store) throws KeyStoreException {
        List<String> aliases = new ArrayList<>();
        for (String alias : Collections.list(store.aliases())) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                aliases.add(alias);
            }
        }
        if (aliases.size() != 1) {
            throw new KeyStoreException("a link needs exactly one private key, but the store has "
                    + (aliases.isEmpty() ? "none" : String.join(", ", aliases)));
        }
        return aliases.get(0);
    }

    /** @param origin the file or the property that has the text */
    static String certificates(String text, String origin) {
        String found = blocks(text, CERTIFICATE);
        if (found.isEmpty()) {
            throw CommandException.usage(origin + " has no PEM certificate.");
        }
        return found;
    }

    /**
     * Returns the key in PKCS #8 form.
     *
     * @param origin the file or the property that has the text
     */
    static String key(String text, String origin) {
        String found = blocks(text, KEY) + blocks(text, ENCRYPTED_KEY);
        try {
            return found.isEmpty() ? pem(KEY, PemKeys.key(text).getEncoded()) : found;
        } catch (GeneralSecurityException e) {
            throw new CommandException(
                    CommandException.Reason.USAGE,
                    "Cannot read the key in " + origin + ": " + e.getMessage()
                            + ". Convert other forms with openssl pkcs8 -topk8.",
                    e);
        }
    }

    /** Returns the blocks of one type in their standard form. A property has spaces where the line breaks were. */
    private static String blocks(String text, String type) {
        return BLOCK.matcher(text)
                .results()
                .filter(block -> block.group(1).equals(type))
                .map(block -> pem(type, block.group(2).replaceAll("\\P{Graph}", "")))
                .collect(Collectors.joining());
    }

    private static String pem(String type, byte[] content) {
        return pem(type, Base64.getEncoder().encodeToString(content));
    }

    private static String pem(String type, String base64) {
        return BEGIN + type + "-----\n" + base64.replaceAll(".{1,64}", "$0\n") + "-----END " + type + "-----\n";
    }

    /** Does not fail on the bytes of a key store. */
    private static String text(String file) throws IOException {
        Path path = Path.of(file);
        if (!Files.isRegularFile(path)) {
            throw new IOException("there is no such file on this machine");
        }
        if (Files.size(path) > FILE_BYTES_MAX) {
            throw new IOException("it is larger than 1 MiB");
        }
        byte[] bytes = Files.readAllBytes(path);
        return new String(bytes, TextFiles.hasUtf16Mark(bytes) ? UTF_16 : ISO_8859_1);
    }

    private static CommandException unreadable(String kind, String file, Exception cause) {
        String reason = cause instanceof AccessDeniedException
                ? "give this user permission to read it"
                : String.valueOf(cause.getMessage());
        return new CommandException(
                CommandException.Reason.USAGE, "Cannot read the " + kind + " " + file + ": " + reason, cause);
    }
}
