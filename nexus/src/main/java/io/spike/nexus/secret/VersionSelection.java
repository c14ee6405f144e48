package io.spike.nexus.secret;

/** Which version a request means when it names none, and which one check-and-set compares with. The protocols differ here. */
public enum VersionSelection {

  /** SPIKE and the native API: the highest version that is not deleted. Deleting it makes the one before it current. */
  CURRENT,

  /**
   * Vault's KV version 2: the highest version, even if it is deleted. A secret with only deleted versions still exists, and an operation on
   * versions that do not exist succeeds without effect.
   */
  NEWEST
}
