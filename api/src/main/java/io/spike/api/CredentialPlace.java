package io.spike.api;

/**
 * Where a secret holds a credential.
 *
 * @param path the secret
 * @param version the current one, or an older one whose credential a rotation has not revoked
 * @param key the top-level key
 * @param field the name in front of it inside the key's text or object; empty if there is none
 * @param mark the name that a non-secret mark needs to cover it; empty if a mark would cover other values too
 * @param member which of the key's strings and numbers has it, counted from 0 in stored order
 * @param offset where it starts in that string, in UTF-8 bytes
 * @param length its length there, with any escapes; 0 if only the key is known
 * @param nested whether that range is an encoded or escaped text that has more than the credential
 * @param localMark whether the mark belongs on this secret and not on its tenant, because other secrets may have credentials of that name
 */
@Json
public record CredentialPlace(String path, long version, String key, @OmitEmpty String field, @OmitEmpty String mark,
    @OmitEmpty long member, @OmitEmpty long offset, @OmitEmpty long length, @OmitEmpty boolean nested,
    @OmitEmpty boolean localMark) {

  /** Such as {@code tenants/shop/web#.env:STRIPE_SECRET_KEY}. */
  public String label() {
    return path + "#" + key + (field.isEmpty() ? "" : ":" + field);
  }

  /** Whether {@code name} is its label, or that without the field, or its path. */
  public boolean hasName(String name) {
    return name.equals(path) || name.equals(path + "#" + key) || name.equals(label());
  }
}
