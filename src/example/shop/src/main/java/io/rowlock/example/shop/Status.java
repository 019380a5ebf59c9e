package io.rowlock.example.shop;

/** The state of an order: waiting, packed or refused. */
record Status(Order order, String state, String detail) {}
