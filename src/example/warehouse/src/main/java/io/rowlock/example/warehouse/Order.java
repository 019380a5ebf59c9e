package io.rowlock.example.warehouse;

/** A customer's order. */
record Order(String id, String customer, String item, int count) {}
