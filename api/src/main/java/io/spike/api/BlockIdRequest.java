package io.spike.api;

/**
 * Names a SPIFFE ID to block or unblock.
 *
 * @param id one exact SPIFFE ID, or a subject that stands for IDs, such as {@code person:NAME} for all certificates with that name
 * @param incident the open incident about this ID, so that a block opens no other
 */
@Json
public record BlockIdRequest(String id, @OmitEmpty String incident) {}
