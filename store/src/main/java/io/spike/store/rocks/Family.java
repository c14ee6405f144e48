package io.spike.store.rocks;

/**
 * The RocksDB column families of the replicated store. The state root is the running hash of their changes that
 * replicas compare. Names and codes are part of the storage format.
 */
public enum Family {
  /** This node's log state; outside the state root. */
  META("meta", 0),
  /** Sequence to entry; outside the state root, which hashes the leaf instead. */
  ENTRIES("entries", 0),
  /** An object, such as a secret, to its current state, called its head. */
  HEADS("heads", 1),
  /** Sequence of an entry to its keys payload. */
  KEYS("keys", 2),
  /** The deduplication window of request IDs. */
  REQUESTS("requests", 3),
  /** Sequence and payload type to ciphertext. */
  PAYLOADS("payloads", 4),
  /** Level and index to the hash of a complete subtree; outside the state root, since it follows from the entries. */
  MERKLE("merkle", 0);

  private final String label;
  private final int code;

  Family(String label, int code) {
    this.label = label;
    this.code = code;
  }

  /** The column family's name on disk. */
  public String label() {
    return label;
  }

  /**
   * The family's position in the order in which nodes compare rows, from 1; 0 for {@link #META}, which differs between
   * nodes.
   */
  public int number() {
    return switch (this) {
      case META -> 0;
      case HEADS, KEYS, REQUESTS, PAYLOADS -> code;
      case ENTRIES -> 5;
      case MERKLE -> 6;
    };
  }

  /** The family of a {@link #number} from 1 on; throws {@link IllegalArgumentException} for another. */
  public static Family ofNumber(int number) {
    for (Family family : values()) {
      if (number > 0 && family.number() == number) {
        return family;
      }
    }
    throw new IllegalArgumentException("column family " + number + " is unknown");
  }

  /** The code that the state root hashes; 0 for families outside it. */
  public int code() {
    return code;
  }
}
