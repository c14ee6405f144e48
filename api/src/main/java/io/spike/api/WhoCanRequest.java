package io.spike.api;

/**
 * {@code POST /v1/audit/who-can}, which returns a {@link WhoCanAnswer}. Supports point-in-time reads.
 *
 * @param path the path of a secret or a transit action, which need not exist
 * @param action {@code read}, {@code write}, {@code put}, {@code list}, {@code metadata} or {@code execute};
 *     empty for {@code read}
 */
@Json
public record WhoCanRequest(String path,
    @OmitEmpty @JsonField(oneOf = {"", "read", "write", "put", "list", "metadata", "execute"}) String action) {}
