package io.rowlock.net.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import io.rowlock.ports.WorkerPool;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;

/**
 * Starts the handshakes of one listener. Their expensive steps run on the listener's own small pool, so a flood of
 * handshakes delays neither established connections nor other listeners. Thread-safe.
 */
public final class TlsAcceptor {
    private static final System.Logger LOG = System.getLogger(TlsAcceptor.class.getName());
    private static final int EVENT_LOOPS_PER_THREAD = 4;
    private static final int QUEUED_TASKS_MAX = 4_096;

    private final ServerTls tls;
    private final WorkerPool pool;
    private final Semaphore queueSlots = new Semaphore(QUEUED_TASKS_MAX);

    public TlsAcceptor(ServerTls tls, int eventLoops) {
        this.tls = tls;
        this.pool = new WorkerPool(
                "rowlock-tls-handshake",
                Math.max(1, eventLoops / EVENT_LOOPS_PER_THREAD),
                thrown -> LOG.log(System.Logger.Level.ERROR, "A TLS handshake task failed", thrown));
    }

    /** Adds TLS to an accepted channel that has no other handler yet. */
    public void install(Channel channel) {
        EncryptedInputGate gate = new EncryptedInputGate();
        SslHandler handler = tls.context().get().newHandler(channel.alloc(), tasksOf(channel, gate));
        switch (tls.clientAuth()) {
            case REQUIRE -> handler.engine().setNeedClientAuth(true);
            case OPTIONAL -> handler.engine().setWantClientAuth(true);
            case NONE -> handler.engine().setWantClientAuth(false);
        }
        handler.setHandshakeTimeoutMillis(tls.handshakeTimeout().toMillis());
        gate.install(channel, handler);
        if (tls.optional()) {
            channel.pipeline().addFirst(new PlaintextFallback());
        }
    }

    /** Skips the tasks of a connection that closed while they were queued. */
    private Executor tasksOf(Channel channel, EncryptedInputGate gate) {
        return task -> {
            if (!queueSlots.tryAcquire()) {
                throw new RejectedExecutionException(QUEUED_TASKS_MAX + " other handshakes are waiting");
            }
            gate.taskQueued();
            pool.execute(() -> {
                queueSlots.release();
                gate.taskStarted();
                if (channel.isActive()) {
                    task.run();
                }
            });
        };
    }

    /** Ends the pool's threads. Blocks until their current tasks are done. */
    public void close() {
        try {
            pool.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
