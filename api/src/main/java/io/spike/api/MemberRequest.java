package io.spike.api;

/**
 * Names the node for {@code POST /v1/cluster/members} and {@code /v1/operator/transfer}.
 *
 * @param node its name; for a leadership transfer, empty means any other node
 */
@Json
public record MemberRequest(@OmitEmpty @JsonField(pattern = "^[a-z0-9-]{0,63}$") String node) {}
