package io.spike.api;

/**
 * {@code POST /v1/audit/who-can}, which returns a {@link WhoCanAnswer}. Supports point-in-time reads.
 *
 * @param path the path of a secret or a transit action, which need not exist
 * @param action {@code read}, {@code write}, {@code put}, {@code list}, {@code metadata}, {@code execute},
 *     {@code get}, {@code delete} or {@code undelete}; empty for {@code read}. {@code read} is the same as {@code get}.
 *     {@code write} also finds those who can only delete or undelete, and says so after the policy
 */
@Json
public record WhoCanRequest(String path,
    @OmitEmpty @JsonField(oneOf = {"", "read", "write", "put", "list", "metadata", "execute", "get", "delete",
        "undelete"}) String action) {}
