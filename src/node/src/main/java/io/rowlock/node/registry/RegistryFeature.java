package io.rowlock.node.registry;

import io.rowlock.http.Callers;
import io.rowlock.http.Gateways;
import io.rowlock.http.HttpFeature;
import io.rowlock.http.HttpProblem;
import io.rowlock.http.ResponseBodies;
import io.rowlock.registry.rest.RestApi;
import io.rowlock.registry.rest.RestResponse;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import jakarta.inject.Singleton;

/** Serves the schema registry below {@code /registry}. */
@Singleton
class RegistryFeature implements HttpFeature {

    private final NodeRegistry node;

    RegistryFeature(NodeRegistry node) {
        this.node = node;
    }

    @Override
    public String path() {
        return RestApi.PATH;
    }

    @Override
    public Router createRouter(Vertx vertx) {
        return new RestApi(node.registry(), node::clusterId)
                .createRouter(
                        vertx,
                        context -> new AclAccess(Gateways.of(context), Callers.of(context)),
                        ResponseBodies::send);
    }

    @Override
    public String errorContentType() {
        return RestResponse.CONTENT_TYPE;
    }

    @Override
    public JsonObject errorBody(HttpProblem problem) {
        int status = problem.status();
        return RestResponse.errorBody(status == 401 || status == 403 ? status * 100 + 1 : status, problem.detail());
    }
}
