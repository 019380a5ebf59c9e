package io.rowlock.example.shop;

/** A customer's order. */
record Order(String id, String customer, String item, int count) {}
