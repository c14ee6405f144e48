package io.spike.api;

/**
 * {@code POST /v1/cluster/members} and {@code /v1/operator/transfer}: which node is meant.
 *
 * @param node its name; empty for any, where another node is to lead
 */
@Json
public record MemberRequest(@OmitEmpty @JsonField(pattern = "^[a-z0-9-]{0,63}$") String node) {}
