package io.rowlock.example.shop;

/** The warehouse's events that concern an order. The shop skips the others. */
public sealed interface StockEvent {
    String order();

    record Reserved(String order) implements StockEvent {}

    record Rejected(String order) implements StockEvent {}

    record Shipped(String order, String item, int count) implements StockEvent {}

    record Released(String order) implements StockEvent {}
}
