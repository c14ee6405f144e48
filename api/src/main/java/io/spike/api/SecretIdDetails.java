package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A secret ID, without the secret.
 *
 * @param accessor names it in listings, revocations and audit records
 * @param createdBy the SPIFFE ID that created it
 * @param createdAt when it was created
 * @param updatedAt when a login last reduced its uses, or else when it was created
 * @param expiresAt when it expires; absent for never
 * @param usesLeft the number of logins that remain; 0 for no limit
 * @param boundCidrs the address ranges from which it can log in; empty for all that the role accepts
 * @param metadata its labels
 */
@Json
public record SecretIdDetails(String accessor, String createdBy, Instant createdAt, Instant updatedAt,
    @OmitEmpty @Nullable Instant expiresAt, @OmitEmpty long usesLeft, @OmitEmpty List<String> boundCidrs,
    @OmitEmpty Map<String, String> metadata) {}
