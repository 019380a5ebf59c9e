package io.rowlock.http.api.resources;

import io.rowlock.admin.json.Schema;

/** The name of a resource that a request has created. */
@Schema(name = "Name")
record CreatedName(String name) {}
