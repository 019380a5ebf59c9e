package io.rowlock.example.shop;

import jakarta.ws.rs.BadRequestException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.jboss.resteasy.reactive.RestForm;

/** The submitted order form. A missing field is null. */
public record OrderForm(
        @RestForm String customer,
        @RestForm String item,
        @RestForm String count) {

    private static final int MAX_LENGTH = 100;

    /** Throws an exception with the status 400 if a field is missing or invalid. */
    Purchase toOrder() {
        return Purchase.of(text("customer", customer), text("item", item), number(count));
    }

    private static String text(String field, String value) {
        if (value == null || value.isBlank()) {
            throw invalid("The field " + field + " is required.");
        }
        if (value.length() > MAX_LENGTH) {
            throw invalid(
                    "The field " + field + " has " + value.length() + " characters. The limit is " + MAX_LENGTH + ".");
        }
        return value.strip();
    }

    private static int number(String count) {
        String digits = text("count", count);
        if (!digits.matches("0*[1-9][0-9]{0,2}")) {
            throw invalid("The field count must be a whole number from 1 to 999, not '" + digits + "'.");
        }
        return Integer.parseInt(digits);
    }

    private static BadRequestException invalid(String message) {
        return new BadRequestException(Response.status(Response.Status.BAD_REQUEST)
                .type(MediaType.TEXT_PLAIN_TYPE.withCharset("UTF-8"))
                .entity(message)
                .build());
    }
}
