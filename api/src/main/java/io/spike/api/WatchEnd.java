package io.spike.api;

/**
 * The last line of a watch that nobody is to go on with.
 *
 * @param position of the entry that ended it
 * @param err why: {@link ErrorCode#ACCESS_UNAUTHORIZED} where the caller may read nothing any more of what it watched
 */
@Json
public record WatchEnd(Position position, ErrorCode err) implements WatchLine {}
