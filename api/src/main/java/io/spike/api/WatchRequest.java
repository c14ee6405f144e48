package io.spike.api;

/**
 * The query parameters of a watch.
 *
 * @param path a secret, or a folder with everything below it; empty for all secrets and policies
 * @param from a position such as {@code 1.42}: changes after it are sent first; empty to start now
 * @param include additional kinds of change, comma-separated: {@code metadata} ({@link Change#METADATA_CHANGED}) and {@code expiry}
 *     ({@link Change#EXPIRED})
 * @param since the {@code time} of the last heartbeat, if its position is {@code from}; expiries up to this time are not repeated
 */
@Json
@OmitEmpty
public record WatchRequest(String path, String from, String include, String since) {}
