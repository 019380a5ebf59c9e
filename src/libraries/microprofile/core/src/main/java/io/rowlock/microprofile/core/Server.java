package io.rowlock.microprofile.core;

import io.rowlock.connector.compat.ForeignTypes;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The threads of the server that runs the application. Thread-safe. */
@Singleton
public class Server {

    /** Helidon acknowledges a processor's input when the method returns, and not when its result is written. */
    static final boolean IS_HELIDON = has("io.helidon.microprofile.messaging.MessagingCdiExtension");

    private static final System.Logger LOG = System.getLogger(Server.class.getName());

    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final List<Runnable> startTasks = new ArrayList<>();
    private volatile boolean isStopping;
    private volatile ThreadFactory threads = Thread::new;
    private final ExecutorService workers = Executors.newCachedThreadPool(this::newThread);

    static boolean has(String className) {
        try {
            Class.forName(className, false, Server.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException absent) {
            return false;
        }
    }

    /** Servers create channels during the deployment, when the application's resources do not exist yet. */
    @SuppressWarnings("BanJNDI") // A fixed local name.
    synchronized void start(
            @Observes @Priority(Interceptor.Priority.PLATFORM_AFTER) @Initialized(ApplicationScoped.class)
                    Object event) {
        try {
            threads = InitialContext.doLookup("java:comp/DefaultManagedThreadFactory");
        } catch (NamingException e) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "@Incoming methods run on unmanaged threads, because the server has no ManagedThreadFactory");
        }
        startTasks.forEach(Runnable::run);
        startTasks.clear();
        started.complete(null);
    }

    /** Runs a task when the application has started, before any message is delivered. An exception fails the deployment. */
    synchronized void atStart(Runnable task) {
        if (started.isDone()) {
            task.run();
        } else {
            startTasks.add(task);
        }
    }

    boolean isRunning() {
        return started.isDone() && !workers.isShutdown();
    }

    CompletionStage<Void> started() {
        return started.minimalCompletionStage();
    }

    /** Returns the threads on which the application may block. */
    Executor workers() {
        return workers;
    }

    private Thread newThread(Runnable task) {
        Thread thread = threads.newThread(task);
        thread.setName("rowlock-worker-" + thread.getId());
        thread.setContextClassLoader(Server.class.getClassLoader());
        return thread;
    }

    /** Runs before the connector closes its channels. */
    void beginStop(@Observes @Priority(0) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        isStopping = true;
    }

    boolean isStopping() {
        return isStopping;
    }

    /** Runs after the connector has closed its channels. */
    void stop(@Observes @Priority(300) @BeforeDestroyed(ApplicationScoped.class) Object event) {
        workers.shutdown();
        if (ForeignTypes.HAS_JACKSON) {
            JsonSettings.release();
        }
    }
}
