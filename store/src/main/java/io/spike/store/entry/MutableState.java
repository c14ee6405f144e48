package io.spike.store.entry;

import org.jspecify.annotations.Nullable;

/**
 * The replicated state as an event reads and changes it while its log entry is applied. A stream is the entries about
 * one object, such as a secret, and its head is that object's stored current state. Changes take effect in order, and
 * the state root (the hash that replicas compare) covers them.
 */
public interface MutableState {

  /** Sequence of the previous entry. */
  long sequence();

  /** The state root after the previous entry, 32 bytes, not copied. */
  byte[] stateRoot();

  /** How many rows of wrapped keys there are. */
  long keyRowCount();

  /** The stored head of the entry's own stream; null before its first entry. */
  byte @Nullable [] head();

  /** The stored head of another stream in the system tenant; null before its first entry. */
  byte @Nullable [] head(Subject subject, BlindedName stream);

  /** Puts the head of the entry's own stream. */
  void putHead(byte[] head);

  /** Puts the head of another stream in the system tenant. */
  void putHead(Subject subject, BlindedName stream, byte[] head);

  void removeValue(long entry);

  void removeDescriptor(long entry);

  void removeKeys(long entry);

  /** Removes all of a tenant's payloads in the entries from {@code first} to {@code last}. */
  void removePayloads(int tenant, long first, long last);

  /** Replaces a payload with its re-encryption under tenant key epoch {@code epoch}. */
  void replacePayload(PayloadKey payload, int epoch);

  /** Records that this entry permanently removed data, which must also be purged from files. */
  void recordRemoval();

  /** Invalidates all authorization decisions based on the tenant's permissions before this entry. */
  void markPermissionsChanged(int tenant);

  /** Counts the usage of all tenants from scratch; later entries update it incrementally. */
  void recountUsage();

  /** Creates the record of tenant 0, which is created with the cluster and has no entry of its own. */
  void createSystemTenant();
}
