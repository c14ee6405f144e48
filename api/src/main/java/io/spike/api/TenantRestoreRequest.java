package io.spike.api;

/**
 * Has secrets go back to what readers got of them at an earlier moment.
 *
 * @param path of one secret, or, with a slash at its end, of all below: {@code tenants/acme/} is a tenant
 * @param to the moment, as {@link AsOf} writes it
 * @param seen a position: what somebody has changed since is left as it is; empty for now
 * @param after the {@code next} of the page before; empty for the first
 * @param dryRun whether to change nothing, and say what would be done
 */
@Json
public record TenantRestoreRequest(String path, String to, @OmitEmpty String seen, @OmitEmpty String after,
    @OmitEmpty boolean dryRun) {}
