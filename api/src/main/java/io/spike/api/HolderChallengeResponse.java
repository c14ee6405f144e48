package io.spike.api;

/**
 * A message that only one holder can decrypt.
 *
 * @param message an armored OpenPGP message
 */
@Json
public record HolderChallengeResponse(String message) {}
