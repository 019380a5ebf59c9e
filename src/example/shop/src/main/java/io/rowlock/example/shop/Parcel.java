package io.rowlock.example.shop;

/** A packed order. */
record Parcel(Order order, int grams) {}
