package io.rowlock.http.json;

import io.rowlock.admin.json.Input;

/** The body of the console's login. */
public record Login(
        @Input(required = true) String username,
        @Input(required = true) String password) {}
