package io.rowlock.example.warehouse;

/** A packed order. */
record Parcel(Order order, int grams) {}
