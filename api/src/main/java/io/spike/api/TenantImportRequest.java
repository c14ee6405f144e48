package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Imports the next chunk of a tenant export.
 *
 * @param part the chunk from {@link TenantExportAnswer}
 * @param logKey the key of the log that must have signed it; empty for any
 * @param dryRun whether to report what would be done without changing anything, except as {@code preparing} allows
 * @param approved the IDs of the changes to existing data that may be applied, from a dry run of this chunk
 * @param preparing whether to add nothing, and only apply the approved changes that should precede new data. Send the
 *     whole file in this way first, so that a revoked policy never covers a new value. Requires {@code dryRun}, so
 *     that release 0.2.0 and earlier, which ignore this field, write nothing
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantImportRequest(byte @Nullable [] part, @OmitEmpty String logKey, @OmitEmpty boolean dryRun,
    @OmitEmpty List<String> approved, @OmitEmpty boolean preparing) {}
