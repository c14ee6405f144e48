package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.US_ASCII;

/**
 * All HKDF info strings and HMAC or hash labels of the storage format.
 *
 * <p>Labels are permanent: a changed derivation gets a new version in its string, never a new meaning. The name key is
 * the per-tenant key that hashes paths and identities; a share set is the Shamir polynomial of a root key. HKDF is
 * HKDF-SHA-256 (RFC 5869) with the cluster ID as salt.
 */
public enum Labels {
  /** HKDF, root key: the key that wraps tenant, cipher, name, log and seal-time keys. */
  WRAP("spike/v1/wrap"),
  /** HKDF, root key: the key of the key-check value. */
  KEY_CHECK("spike/v1/kcv"),
  /** HKDF, root key of that epoch: the key that encrypts a share set's coefficients. */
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
  /** HMAC, token key or name key: fingerprints of requests. */
  FINGERPRINT("spike/v1/fingerprint"),
  /** HMAC, name key: keys for records that wait on a node's disk to be logged; not part of the log. */
  JOURNAL("spike/v1/journal"),
  /** HMAC, token key or name key of the system tenant: tokens of callers; not part of the log. */
  TOKEN("spike/v1/token"),
  /** HMAC, the same key: the state and PKCE verifier of an OIDC login; not part of the log. */
  OIDC_LOGIN("spike/v1/oidc-login"),
  /** HMAC, name key: names and the key of rows in a node's own index; not part of the log. */
  INDEX("spike/v1/index"),
  /** HMAC, name key of the system tenant: the key of page cursors; not part of the log. */
  CURSOR("spike/v1/cursor"),
  /** HPKE info, with the cluster ID: records of a sealed node; not part of the log. */
  SEAL_TIME("spike/v1/seal-time"),
  /** HPKE info and signature prefix: tenant export chunks; not part of the log. */
  TENANT_PART("spike/v1/tenant-part"),
  /** Signature prefix: the list of a tenant's log entries; not part of the log. */
  HISTORY("spike/v1/history"),
  /** Signature prefix: the hash of an incident's report; not part of the log. */
  INCIDENT_REPORT("spike/v1/incident-report"),
  /** HMAC, audit key: one key for each section, block key and summary row. */
  ENVELOPE("spike/v1/envelope"),
  /** HMAC, name key: the keys of summary rows. */
  SUMMARY("spike/v1/summary"),
  /** Signature prefix: a step of log compaction. */
  COMPACTION("spike/v1/compaction"),
  /** HKDF, a version of a derived transit key, salted with the SHA-256 of a context: the key for that context. */
  TRANSIT_CONTEXT("spike/v1/transit-context"),
  /** HKDF, root key: the key of an increment that starts a root key rotation; not part of the log. */
  INCREMENT("spike/v1/increment"),
  /** HKDF, root key, followed by the name of a share set for holders: its coefficients; not part of the log. */
  HOLDER_SHARE_SET("spike/v1/holder-share-set"),
  /** Signature prefix: a holder's shard; not part of the log. */
  HOLDER_SHARD("spike/v1/holder-shard"),
  /** Start of a payload's AAD. */
  PAYLOAD("spike/v1/payload"),
  /** Start of a wrapped key's AAD. */
  WRAPPED_KEY("spike/v1/wrapped-key"),
  /** Prefix of a shard commitment's hash input. */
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
