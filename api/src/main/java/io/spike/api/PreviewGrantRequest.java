package io.spike.api;

import java.util.List;

/**
 * Asks what a grant would do.
 *
 * @param grant its tenant need not exist yet
 * @param issuers definitions to use in place of the stored issuers of the same names
 */
@Json(required = "grant")
public record PreviewGrantRequest(GrantAccessRequest grant, @OmitEmpty List<Issuer> issuers) {}
