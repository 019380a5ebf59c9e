package io.rowlock.net.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Starts the handshakes of one listener. Their expensive steps run on the listener's own small pool, so a flood of
 * handshakes delays neither established connections nor other listeners. The pool's threads end when idle. Thread-safe.
 */
public final class TlsAcceptor {
    private static final int EVENT_LOOPS_PER_THREAD = 4;
    private static final int QUEUED_TASKS_MAX = 4_096;
    private static final int IDLE_SECONDS = 5;

    private final ServerTls tls;
    private final ThreadPoolExecutor pool;

    public TlsAcceptor(ServerTls tls, int eventLoops) {
        this.tls = tls;
        int threads = Math.max(1, eventLoops / EVENT_LOOPS_PER_THREAD);
        this.pool = new ThreadPoolExecutor(
                threads,
                threads,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUED_TASKS_MAX),
                TlsAcceptor::newThread,
                (task, full) -> {
                    throw new RejectedExecutionException(QUEUED_TASKS_MAX + " other handshakes are waiting");
                });
        pool.allowCoreThreadTimeOut(true);
    }

    private static Thread newThread(Runnable work) {
        Thread thread = new Thread(work, "rowlock-tls-handshake");
        thread.setDaemon(true);
        return thread;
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
    }

    /** Skips the tasks of a connection that closed while they were queued. */
    private Executor tasksOf(Channel channel, EncryptedInputGate gate) {
        return task -> {
            gate.taskQueued();
            pool.execute(() -> {
                gate.taskStarted();
                if (channel.isActive()) {
                    task.run();
                }
            });
        };
    }
}
