package io.spike.api;

/**
 * Requests a message that only one holder can decrypt.
 *
 * @param name the holder
 */
@Json
public record HolderChallengeRequest(String name) {}
