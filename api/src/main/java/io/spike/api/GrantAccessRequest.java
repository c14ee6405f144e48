package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * Gives a subject a level of access.
 *
 * @param subject an address, {@code ISSUER:SUBJECT}, {@code group:ISSUER:GROUP}, {@code role:ISSUER:ROLE},
 *     {@code serviceaccount:NAMESPACE:NAME}, {@code person:NAME}, {@code workload:NAME} or a SPIFFE ID
 * @param path a secret, a folder with a slash at its end, or {@code transit:KEY}; each can start with {@code tenants/TENANT/}
 * @param level replaces the level of this subject's grant of the same kind (permanent, temporary or on demand) on this path
 * @param timeLimit for a temporary or on-demand grant
 * @param forSeconds sets the end of {@code timeLimit} by the cluster's clock
 * @param permanent whether a permanent grant may follow one with a time limit
 */
@Json
public record GrantAccessRequest(String subject, String path,
    @JsonField(oneOf = {
        "reader", "proposer", "editor", "encrypter", "user", "owner", "rotator"}) String level,
    @OmitEmpty @Nullable TimeLimit timeLimit, @OmitEmpty long forSeconds, @OmitEmpty boolean permanent) {

  /** A grant without a time limit. */
  public GrantAccessRequest(String subject, String path, String level) {
    this(subject, path, level, null, 0, false);
  }

  public boolean isLimited() {
    return timeLimit != null || forSeconds != 0;
  }
}
