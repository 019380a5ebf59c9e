package io.rowlock.broker.wire;

import io.netty.channel.EventLoop;
import io.rowlock.broker.access.Principal;
import io.rowlock.broker.access.acl.Access;
import io.rowlock.broker.access.acl.ConnectionAuthorizer;
import io.rowlock.broker.api.ServedApi;
import io.rowlock.net.EventLoopScheduler;
import io.rowlock.ports.Scheduler;
import io.rowlock.protocol.ApiMessage;
import io.rowlock.protocol.ErrorCode;
import io.rowlock.protocol.MessageWriter;
import io.rowlock.protocol.message.GatewayResponse;
import io.rowlock.protocol.message.RequestHeader;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A request from a gateway. To its handler, it is the only request of a connection that closes after the response. */
final class ForwardedRequest extends ServedRequest {

    private final GatewayService.Pipeline pipeline;
    private final EventLoop loop;
    private final Scheduler scheduler;
    private final @Nullable InetSocketAddress client;
    private final ConnectionAuthorizer authorizer;
    private final ConnectionAttachments attachments = new ConnectionAttachments();
    private final CompletableFuture<GatewayResponse> result = new CompletableFuture<>();
    private Duration throttleTime = Duration.ZERO;

    ForwardedRequest(
            GatewayService.Pipeline pipeline,
            EventLoop loop,
            ServedApi api,
            RequestHeader header,
            Principal principal,
            @Nullable InetSocketAddress client,
            RequestMetrics.Api metrics) {
        super(api, header, principal, pipeline.quotas().meter(principal, header.clientId()), metrics);
        this.pipeline = pipeline;
        this.loop = loop;
        this.scheduler = new EventLoopScheduler(loop);
        this.client = client;
        this.authorizer = pipeline.apis().authorizer().forConnection(client);
    }

    /** Runs the request. The stage never fails, and completes on the event loop after the close actions. Event loop only. */
    CompletionStage<GatewayResponse> run(ApiMessage body, int bytes, Duration limit) {
        Scheduler.Timer deadline = scheduler.schedule(
                limit,
                () -> closeConnection(api.key().apiName() + " did not complete within " + limit.toMillis() + " ms"));
        try {
            handle(body, bytes);
        } catch (RuntimeException e) {
            fail(e);
        }
        return result.whenCompleteAsync(
                (response, failure) -> {
                    deadline.cancel();
                    attachments.close();
                },
                loop);
    }

    @Override
    void throttle(Duration time) {
        throttleTime = time;
    }

    @Override
    void respond(ApiMessage response) {
        step(loop, response, () -> {
            MessageWriter out = HeapMessages.writer();
            writeResponse(out, response, apiVersion());
            GatewayResponse envelope = new GatewayResponse().setDelayMs(throttleTime.toMillis());
            step(HeapMessages.readsFiles(out) ? pipeline.readers() : Runnable::run, response, () -> {
                envelope.setBody(HeapMessages.toBytes(out));
                ResponseRecords.release(response);
                result.complete(envelope);
            });
        });
    }

    /** Runs one step of the encoding. If it fails or cannot run, the response's records are released. */
    private void step(Executor thread, ApiMessage response, Runnable work) {
        try {
            thread.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException | OutOfMemoryError e) {
                    ResponseRecords.release(response);
                    fail(e);
                }
            });
        } catch (RejectedExecutionException stopped) {
            ResponseRecords.release(response);
            closeConnection(GatewayService.STOPPING);
        }
    }

    private void fail(Throwable cause) {
        pipeline.log().log(System.Logger.Level.WARNING, () -> "The forwarded request " + this + " failed", cause);
        closeConnection(api.key().apiName() + " failed; see the node's log");
    }

    @Override
    public void closeConnection(String why) {
        result.complete(GatewayService.error(ErrorCode.BROKER_NOT_AVAILABLE, why));
    }

    @Override
    public Access access() {
        return authorizer.access(principal(), api.key());
    }

    @Override
    public String listener() {
        return pipeline.listener();
    }

    @Override
    public @Nullable InetSocketAddress clientAddress() {
        return client;
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public <T> T attachment(Class<T> type, Supplier<T> create) {
        return attachments.get(type, create);
    }

    @Override
    public void onClose(Runnable action) {
        attachments.onClose(action);
    }

    @Override
    public void execute(Runnable task) {
        loop.execute(task);
    }
}
