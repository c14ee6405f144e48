package io.spike.nexus.http;

import io.spike.store.log.LogPosition;
import java.net.URI;
import java.util.Optional;

/**
 * The context of a response, for its headers.
 *
 * @param node the responding node's name
 * @param leader the leader's address, if known
 * @param members all members' addresses, comma-separated; empty while unknown
 * @param requestId the request's idempotency key
 * @param position the position that the response reflects, or else the node's position
 */
public record ResponseContext(String node, Optional<URI> leader, String members, String requestId,
    LogPosition position) {}
