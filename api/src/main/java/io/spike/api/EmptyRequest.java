package io.spike.api;

/** The request of an endpoint without parameters: {@code {}} for POST, and no body for GET. */
@Json
public record EmptyRequest() {

  public static final EmptyRequest INSTANCE = new EmptyRequest();
}
