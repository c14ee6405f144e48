package io.spike.api;

/**
 * {@code POST /v1/audit/who-can}, answered by a {@link WhoCanAnswer}; as of a moment when the request says so.
 *
 * @param path of a secret, there or not
 * @param action {@code read}, {@code write} or {@code list}; empty for {@code read}
 */
@Json
public record WhoCanRequest(String path, @OmitEmpty @JsonField(oneOf = {"", "read", "write", "list"}) String action) {}
