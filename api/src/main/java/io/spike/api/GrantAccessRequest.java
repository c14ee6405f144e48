package io.spike.api;

/**
 * Gives a subject a level of access.
 *
 * @param subject an address, {@code ISSUER:SUBJECT}, {@code group:ISSUER:GROUP}, {@code role:ISSUER:ROLE},
 *     {@code serviceaccount:NAMESPACE:NAME}, {@code person:NAME}, {@code workload:NAME} or a SPIFFE ID
 * @param path a secret, a folder with a slash at its end, or {@code transit:KEY}; each can start with {@code tenants/TENANT/}
 * @param level replaces the level of an earlier grant to this subject on this path
 */
@Json
public record GrantAccessRequest(String subject, String path,
    @JsonField(oneOf = {"reader", "editor", "encrypter", "user", "owner", "rotator"}) String level) {}
