package io.rowlock.http.api.resources;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.rowlock.admin.Users;
import io.rowlock.admin.json.Input;
import io.rowlock.admin.json.Schema;
import io.rowlock.admin.result.UserSummary;
import io.rowlock.http.api.request.Call;
import io.rowlock.http.api.request.OperationGroup;
import io.rowlock.http.api.request.Page;
import io.rowlock.http.api.request.Parameters;
import io.rowlock.http.api.request.Routes;
import java.util.function.Predicate;

/** {@code /users}. */
public final class UserRoutes {

    record NewUser(
            @Input(required = true, notEmpty = true) String name,
            @Input(required = true, notEmpty = true) String password) {}

    @Schema(name = "Password")
    record NewPassword(
            @Input(required = true, notEmpty = true) String password) {}

    private UserRoutes() {}

    public static void register(Routes routes) {
        OperationGroup api = routes.group("Users");
        api.get("/users", "listUsers", "List the users that have a password")
                .parameters(Parameters.FILTERED)
                .returnsPage(UserSummary.class, "by name", UserRoutes::list);
        api.post("/users", "createUser", "Create a user")
                .accepts(NewUser.class)
                .returns(201, CreatedName.class, "The user exists.", UserRoutes::create);
        api.put("/users/{user}", "setPassword", "Change a user's password")
                .accepts(NewPassword.class)
                .returnsNothing("The password is changed.", UserRoutes::setPassword);
        api.delete("/users/{user}", "deleteUser", "Delete a user, but not its ACLs")
                .returnsNothing("The user is deleted.", UserRoutes::delete);
    }

    private static CreatedName create(Call call, NewUser user) {
        Users.requireAbsent(call.session(), user.name());
        Users.create(call.session(), user.name(), user.password().getBytes(UTF_8));
        return new CreatedName(user.name());
    }

    private static void setPassword(Call call, NewPassword body) {
        // This fails if the user does not exist.
        Users.mechanisms(call.session(), call.name("user"));
        Users.setPassword(call.session(), call.name("user"), body.password().getBytes(UTF_8));
    }

    private static void delete(Call call) {
        String name = call.name("user");
        Users.delete(call.session(), name, Users.mechanisms(call.session(), name));
    }

    private static Page<UserSummary> list(Call call) {
        Predicate<String> filter = call.parameters().filter();
        return call.parameters()
                .page(UserSummary.list(call.session()).stream()
                        .filter(user -> filter.test(user.name()))
                        .toList());
    }
}
