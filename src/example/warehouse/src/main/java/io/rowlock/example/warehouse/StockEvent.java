package io.rowlock.example.warehouse;

/** What the warehouse writes to the topic {@code fulfilment}. */
public sealed interface StockEvent {
    record Reserved(String order) implements StockEvent {}

    record Rejected(String order) implements StockEvent {}

    record Shipped(String order, String item, int count) implements StockEvent {}

    record Released(String order) implements StockEvent {}

    record SoldOut(String item) implements StockEvent {}
}
