package io.spike.api;

/**
 * {@code POST /v1/store/secrets?action=get}, which returns a {@link GetSecretAnswer}; also {@code POST
 * /v1/store/secrets/metadata?action=get}, which returns a {@link SecretMetadataAnswer}.
 *
 * @param path as sent, not validated here; empty if absent
 * @param version 0 for the current version; may be any 64-bit number
 */
@Json
public record GetSecretRequest(String path, @OmitEmpty long version) {}
