package io.rowlock.example.shop;

/** What the shop writes to the topic {@code orders}. */
public sealed interface OrderEvent {
    String order();

    record OrderPlaced(String order, String item, int count) implements OrderEvent {}

    record OrderPaid(String order) implements OrderEvent {}

    record OrderExpired(String order) implements OrderEvent {}
}
