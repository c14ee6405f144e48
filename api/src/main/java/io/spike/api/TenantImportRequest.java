package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Has a cluster take the next part of a tenant that moves there.
 *
 * @param part as {@link TenantExportAnswer} has it
 * @param logKey the key of the log that must have signed it; empty for any
 * @param dryRun whether to change nothing, and say what would be done
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantImportRequest(byte @Nullable [] part, @OmitEmpty String logKey, @OmitEmpty boolean dryRun) {}
