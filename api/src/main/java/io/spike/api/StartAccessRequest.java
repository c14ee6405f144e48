package io.spike.api;

/**
 * Starts the access that an on-demand grant offers to the caller.
 *
 * @param path the grant's path, or one inside it
 * @param level needed only if the caller's grants there have several levels
 * @param forSeconds at most what the grant allows, which is the default
 * @param reason required; up to 500 bytes
 */
@Json
public record StartAccessRequest(String path, @OmitEmpty String level, @OmitEmpty long forSeconds, String reason) {}
