package io.rowlock.admin.result;

/** A record whose JSON is the same in a response of the HTTP API and in a command's output. The OpenAPI document describes it. */
public interface Result {}
