package io.rowlock.node.boot;

import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;

/** Serves the metrics to a client that has not logged in. */
public interface PublicMetrics extends Handler<RoutingContext> {}
