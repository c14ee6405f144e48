package io.spike.api;

/**
 * The last line of a watch that must not be resumed.
 *
 * @param position the position of the entry that ended it
 * @param err the reason: {@link ErrorCode#ACCESS_UNAUTHORIZED} if access to everything watched was revoked
 */
@Json
public record WatchEnd(Position position, ErrorCode err) implements WatchLine {}
