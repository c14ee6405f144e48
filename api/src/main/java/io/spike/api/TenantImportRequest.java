package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Imports the next chunk of a tenant export.
 *
 * @param part the chunk from {@link TenantExportAnswer}
 * @param logKey the key of the log that must have signed it; empty for any
 * @param dryRun whether to report what would be done without changing anything
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantImportRequest(byte @Nullable [] part, @OmitEmpty String logKey, @OmitEmpty boolean dryRun) {}
