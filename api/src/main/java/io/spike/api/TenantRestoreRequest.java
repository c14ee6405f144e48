package io.spike.api;

/**
 * Restores secrets to the state that readers saw at an earlier time.
 *
 * @param path one secret, or a folder ending with a slash; {@code tenants/acme/} is a whole tenant
 * @param to the restore point, in {@link AsOf} syntax
 * @param seen a position; secrets changed after it are left unchanged. Empty for now
 * @param after {@code next} of the previous page; empty for the first
 * @param dryRun whether to report what would be done without changing anything
 */
@Json
public record TenantRestoreRequest(String path, String to, @OmitEmpty String seen, @OmitEmpty String after,
    @OmitEmpty boolean dryRun) {}
