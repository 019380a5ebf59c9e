package io.rowlock.http.json;

import io.rowlock.admin.json.Schema;
import org.jspecify.annotations.Nullable;

/** The user of a request, as the console's login sees it. */
@Schema(name = "Session")
public record SessionStatus(
        boolean secured,
        boolean authenticated,

        @Schema("The principal, such as User:ada.") @Nullable
        String user,

        @Schema("The page that starts a login by OpenID Connect, if that is configured.") @Nullable
        String oidcLoginUrl) {}
