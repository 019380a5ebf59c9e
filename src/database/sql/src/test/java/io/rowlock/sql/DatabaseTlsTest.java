package io.rowlock.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseTlsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            //db:5432/shop                     | true
            //db/shop?sslrootcert=ca.crt       | true
            //db/shop?sslMode=disable          | true
            //localhost,db/shop                | true
            //127.0.0.1.example.com/shop       | true
            ///shop?host=db                    | true
            //db/shop?sslmode=disable          | false
            //db/shop?user=a&sslmode=prefer    | false
            //db/shop?ssl                      | false
            //db/shop?ssl=false                | false
            //localhost:5432,127.0.0.2/shop    | false
            //[::1]:5432/shop                  | false
            shop                               | false
            """)
    void aRemoteServerNeedsTlsUnlessTheUrlHasAMode(String address, boolean needed) {
        assertThat(DatabaseTls.isNeeded("jdbc:postgresql:" + address, List.of("user")))
                .isEqualTo(needed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sslmode", "ssl.mode", "ssl"})
    void aPropertyChoosesAModeToo(String name) {
        assertThat(DatabaseTls.isNeeded("jdbc:postgresql://db/shop", List.of(name)))
                .isFalse();
    }

    @Test
    void aServerWithoutTlsReceivesNoLoginAndTheErrorNamesBothChoices() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            FutureTask<byte[]> afterRejection = new FutureTask<>(() -> {
                try (Socket client = server.accept()) {
                    client.getInputStream().skipNBytes(8);
                    client.getOutputStream().write('N');
                    return client.getInputStream().readAllBytes();
                }
            });
            new Thread(afterRejection, "server-without-tls").start();
            String url = DatabaseTls.require("jdbc:postgresql://127.0.0.1:" + server.getLocalPort()
                    + "/shop?connectTimeout=60&loginTimeout=60&sslResponseTimeout=60000");

            assertThatThrownBy(new SourceSettings("shop", url, "app", "secret", null)::connect)
                    .hasMessageContainingAll("ssl=on", "sslmode=disable");
            assertThat(afterRejection.get()).isEmpty();
        }
    }
}
