package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * Every HKDF info string and every HMAC or hash label of the stored form, in one place.
 *
 * <p>Names are for ever: a changed derivation gets a new version in its string, never a new meaning. HKDF is HKDF-SHA-256
 * (RFC 5869) with the cluster id as salt.
 */
public enum Labels {
  /** HKDF, root key: the key that wraps tenant, cipher, name, log and seal-time keys. */
  WRAP("spike/v1/wrap"),
  /** HKDF, root key: the key of the key-check value. */
  KEY_CHECK("spike/v1/kcv"),
  /** HKDF, root key of that epoch: the key that encrypts a deal's coefficients. */
  SHARE_SET("spike/v1/deal"),
  /** HKDF, tenant key: the key of payloads of all subjects but audit. */
  DATA("spike/v1/data"),
  /** HKDF, tenant key: the key of payloads of subject audit. */
  AUDIT("spike/v1/audit"),
  /** HMAC, name key: stream ids. */
  STREAM("spike/v1/stream"),
  /** HMAC, name key: actor ids. */
  ACTOR("spike/v1/actor"),
  /** HMAC, name key: request ids. */
  REQUEST("spike/v1/request"),
  /** HMAC, name key: fingerprints of requests. */
  FINGERPRINT("spike/v1/fingerprint"),
  /** HMAC, name key: keys of what waits on a node's disk for its entry; not part of the log. */
  JOURNAL("spike/v1/journal"),
  /** HMAC, name key of the system tenant: tokens of callers; not part of the log. */
  TOKEN("spike/v1/token"),
  /** HMAC, name key: names and the key of rows in a node's own index; not part of the log. */
  INDEX("spike/v1/index"),
  /** HPKE info, with the cluster id: records of a node without keys; not part of the log. */
  SEAL_TIME("spike/v1/seal-time"),
  /** HPKE info, and start of what is signed: parts of a tenant that moves to another cluster; not part of the log. */
  TENANT_PART("spike/v1/tenant-part"),
  /** Start of what is signed: which entries of the log are a tenant's; not part of the log. */
  HISTORY("spike/v1/history"),
  /** Start of a payload's AAD. */
  PAYLOAD("spike/v1/payload"),
  /** Start of a wrapped key's AAD. */
  WRAPPED_KEY("spike/v1/wrapped-key"),
  /** Start of what a shard's commitment hashes. */
  SHARD("spike/v1/shard");

  private final byte[] bytes;

  Labels(String text) {
    this.bytes = text.getBytes(US_ASCII);
  }

  /** The label's ASCII bytes, a fresh copy. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** The label's length in bytes. */
  public int length() {
    return bytes.length;
  }
}
