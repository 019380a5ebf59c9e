package io.rowlock.cli.link;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.rowlock.admin.CommandException;
import io.rowlock.net.tls.PemKeys;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.testkit.CertManagerForm;
import io.rowlock.testkit.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceConfigTest {

    private static final String SCRAM = """
            # The source
            security.protocol=SASL_SSL
            sasl.mechanism=SCRAM-SHA-512
            sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \\
                username="link" \\
                password="s3cret ";
            ssl.endpoint.identification.algorithm=
            """;

    @TempDir
    Path directory;

    private final List<String> notes = new ArrayList<>();
    private final TestCertificate authority;
    private final TestCertificate client;

    SourceConfigTest() throws GeneralSecurityException, IOException {
        authority = TestCertificate.authority("CN=authority");
        client = authority.issue("CN=link");
    }

    private Map<String, String> read(String text) throws IOException {
        return SourceConfig.read(Files.writeString(directory.resolve("source.properties"), text), true, notes::add);
    }

    private Path save(String name, String text, String form) throws IOException {
        String saved = switch (form) {
            case "bom" -> "\ufeff" + text;
            case "crlf" -> text.replace("\n", "\r\n");
            case "trailing spaces" -> text.replaceAll("(?<!\\\\)\n", " \t\n");
            case "utf-16" -> "\ufeff" + text.replace("\n", "\r\n");
            default -> text;
        };
        return Files.writeString(directory.resolve(name), saved, form.equals("utf-16") ? UTF_16LE : UTF_8);
    }

    private Map<String, String> mutualTls() throws GeneralSecurityException {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.truststore.certificates", authority.certificatePem(),
                "ssl.keystore.certificate.chain", client.certificatePem(),
                "ssl.keystore.key", client.keyPem());
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "bom", "crlf", "trailing spaces", "utf-16"})
    void readsFilesAsEditorsSaveThem(String form) throws Exception {
        Path trusted = save("ca.pem", "subject=CN=authority\n" + authority.certificatePem(), form);
        Path file = save("source.properties", SCRAM + "ssl.truststore.location=" + trusted + "\n", form);

        assertThat(SourceConfig.read(file, false, notes::add))
                .isEqualTo(Map.of(
                        "security.protocol", "SASL_SSL",
                        "sasl.mechanism", "SCRAM-SHA-512",
                        "sasl.jaas.config",
                                "org.apache.kafka.common.security.scram.ScramLoginModule required"
                                        + " username=\"link\" password=\"s3cret \";",
                        "ssl.endpoint.identification.algorithm", "none",
                        "ssl.truststore.certificates", authority.certificatePem()));
        assertThat(notes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JKS", "PKCS12", "PEM"})
    void inlinesStoresWithoutTheirPasswords(String type) throws Exception {
        Path trust = directory.resolve("trust");
        Path keys = directory.resolve("keys");
        switch (type) {
            case "JKS" -> {
                TestCertificate.writeJks(authority.trustStore(), trust);
                TestCertificate.writeJks(client.keyStore(), keys);
            }
            case "PKCS12" -> {
                TestCertificate.write(authority.trustStore(), trust);
                TestCertificate.write(client.keyStore(), keys);
            }
            default -> {
                Files.writeString(trust, authority.certificatePem());
                Files.writeString(keys, client.keyPem() + client.certificatePem());
            }
        }
        String stores = """
                security.protocol=ssl
                ssl.truststore.type=%1$s
                ssl.truststore.location=%2$s
                ssl.truststore.password=%4$s
                ssl.keystore.type=%1$s
                ssl.keystore.location=%3$s
                ssl.keystore.password=%4$s
                ssl.key.password=%4$s
                """.formatted(type, trust, keys, TestCertificate.PASSWORD);

        assertThat(read(stores)).isEqualTo(mutualTls());
        assertThat(notes).isEmpty();
    }

    @Test
    void readsPemTextOnContinuedLines() throws Exception {
        StringBuilder text = new StringBuilder();
        mutualTls()
                .forEach((name, value) -> text.append(name + "=" + value.strip().replace("\n", " \\\n  ") + "\n"));

        assertThat(read(text.toString())).isEqualTo(mutualTls());
    }

    @Test
    void namesIgnoredPropertiesButNoStrayPartOfASecret() throws Exception {
        Map<String, String> settings = read("""
                bootstrap.servers=kafka:9092
                security.protocol=PLAINTEXT
                acks=all
                sasl.jaas.config=unused
                s3cretPartOfAKey
                """);

        assertThat(settings).isEqualTo(Map.of("security.protocol", "PLAINTEXT"));
        assertThat(String.join("\n", notes))
                .contains("acks, bootstrap.servers (--source sets it), sasl.jaas.config.", "not Kafka properties")
                .doesNotContain("s3cret");
    }

    @ParameterizedTest
    @EnumSource(names = {"PKCS1_RSA", "SEC1_P384", "PKCS8_ED25519"})
    void storesAKeyOfCertManagerAsPkcs8(CertManagerForm form) throws Exception {
        CertManagerForm.Secret secret = form.write(directory, authority, "CN=link");
        Path both = Files.writeString(
                directory.resolve("both.pem"), Files.readString(secret.key()) + Files.readString(secret.chain()));

        String key =
                read("security.protocol=SSL\nssl.keystore.location=" + both).getOrDefault("ssl.keystore.key", "");

        assertThat(key).startsWith("-----BEGIN PRIVATE KEY-----");
        assertThat(PemKeys.key(key)).isEqualTo(PemKeys.key(Files.readString(secret.key())));
    }

    @Test
    void takesTheRegistrysLoginOnlyForALinkWithARegistry() throws Exception {
        Path trust = TestCertificate.writeJks(authority.trustStore(), directory.resolve("trust"));
        String text = "basic.auth.user.info=key:s3cret\nschema.registry.ssl.truststore.location=" + trust;

        assertThat(read(text))
                .containsEntry(LinkSettingNames.REGISTRY_LOGIN, "key:s3cret")
                .containsEntry(LinkSettingNames.REGISTRY_CERTIFICATES, authority.certificatePem());
        assertThat(SourceConfig.read(directory.resolve("source.properties"), false, notes::add))
                .containsOnlyKeys("security.protocol");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sasl.mechanism=PLAIN                                                 | security.protocol is missing
            security.protocol=TLS                                                | must be PLAINTEXT, SSL
            security.protocol=SASL_SSL,sasl.mechanism=GSSAPI                     | not GSSAPI
            security.protocol=SSL,ssl.truststore.location=@/none                 | no such file
            security.protocol=SSL,ssl.truststore.location=C:\\certs\\ca.pem      | single backslash
            security.protocol=SSL,ssl.truststore.location=@/source.properties    | Cannot read the trust store
            security.protocol=SSL,ssl.truststore.location=@/large                | larger than 1 MiB
            security.protocol=SSL,ssl.truststore.certificates=s3cret             | has no PEM certificate
            security.protocol=SSL,ssl.keystore.location=@/keys                   | ssl.keystore.password is missing
            security.protocol=SSL,ssl.keystore.location=@/keys,ssl.keystore.password=s3cret        | password
            security.protocol=SSL,ssl.keystore.location=@/keys,ssl.keystore.password=test-password | exactly one private key
            security.protocol=SSL,ssl.keystore.location=@/old.pem                | openssl pkcs8
            security.protocol=SSL,ssl.keystore.key=s3cret                        | or both
            """)
    void rejectsAMistakeWithoutPrintingASecret(String lines, String advice) throws Exception {
        KeyStore twoKeys = client.keyStore();
        twoKeys.setKeyEntry(
                "second", client.key(), TestCertificate.PASSWORD.toCharArray(), new Certificate[] {client.certificate()
                });
        TestCertificate.writeJks(twoKeys, directory.resolve("keys"));
        Files.write(directory.resolve("large"), new byte[(1 << 20) + 1]);
        Files.writeString(
                directory.resolve("old.pem"),
                client.certificatePem()
                        + client.keyPem()
                                .replace("PRIVATE", "EC PRIVATE")
                                .replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n\n"));

        assertThatThrownBy(() -> read(lines.replace(',', '\n').replace("@", directory.toString())))
                .isInstanceOfSatisfying(
                        CommandException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(CommandException.Reason.USAGE))
                .hasMessageContaining(advice)
                .hasMessageNotContaining("s3cret");
    }
}
