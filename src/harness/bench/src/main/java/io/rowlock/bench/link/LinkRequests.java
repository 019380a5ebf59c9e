package io.rowlock.bench.link;

import io.rowlock.net.peer.PeerConnection;
import io.rowlock.net.peer.TcpPeerNetwork;
import io.rowlock.ports.SystemClock;
import io.rowlock.protocol.ApiKey;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.link.LinkOperation;
import io.rowlock.protocol.link.LinkSettingNames;
import io.rowlock.protocol.message.AlterLinkRequest;
import io.rowlock.protocol.message.AlterLinkRequest.LinkSetting;
import io.rowlock.protocol.message.AlterLinkResponse;
import io.rowlock.testkit.wait.Wait;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.List;

/** Sends a node the requests of {@code rowlock link}, so that the start of that command's JVM is not measured. */
final class LinkRequests implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** As in the command. */
    private static final Duration REPEAT_AFTER = Duration.ofMillis(100);

    private final Vertx vertx = Vertx.vertx();
    private final PeerConnection connection;

    LinkRequests(int port) {
        connection = Wait.result(
                new TcpPeerNetwork(vertx, new SystemClock(), 16 << 20, "bench").connect("127.0.0.1", port, LIMIT));
    }

    /** Creates a link with the name of its only topic. */
    void create(String topic, String source) {
        repeat(new AlterLinkRequest()
                .setOperation(LinkOperation.CREATE.code())
                .setName(topic)
                .setSettings(List.of(
                        new LinkSetting().setName(LinkSettingNames.SOURCE).setValue(source),
                        new LinkSetting().setName(LinkSettingNames.TOPICS).setValue(topic))));
    }

    void run(LinkOperation operation, String link) {
        repeat(new AlterLinkRequest().setOperation(operation.code()).setName(link));
    }

    private void repeat(AlterLinkRequest request) {
        Wait.await("the link request ends").pollInterval(REPEAT_AFTER).until(() -> {
            AlterLinkResponse response =
                    (AlterLinkResponse) Wait.result(connection.send(ApiKey.ALTER_LINK, (short) 0, request, LIMIT));
            ErrorCode error = ErrorCode.forCode(response.errorCode());
            if (error != ErrorCode.NONE && error != ErrorCode.NOT_CONTROLLER) {
                throw new IllegalStateException("the node rejected a link request: " + response.errorMessage());
            }
            return error == ErrorCode.NONE && response.waitingFor().isEmpty();
        });
    }

    @Override
    public void close() {
        connection.close();
        Wait.result(vertx.close().toCompletionStage());
    }
}
