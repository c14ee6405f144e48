package io.spike.api;

/**
 * Names a SPIFFE ID to block or unblock.
 *
 * @param id one exact SPIFFE ID, or {@code person:NAME} for {@code /person/NAME} in the cluster's trust domain
 * @param incident the open incident about this ID, so that a block opens no other
 */
@Json
public record BlockIdRequest(String id, @OmitEmpty String incident) {}
