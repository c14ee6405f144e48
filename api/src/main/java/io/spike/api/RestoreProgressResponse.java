package io.spike.api;

/**
 * The backup whose upload is unfinished.
 *
 * @param backupId its ID, with the mode of the restore in place of the first eight bytes; empty if there is none
 */
@Json
@SuppressWarnings("ArrayRecordComponent") // never compared
public record RestoreProgressResponse(byte[] backupId) {}
