package io.spike.client.audit;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A verified checkpoint of the log's Merkle tree: its size and root hash, as signed by the log's key. Immutable.
 *
 * @param size the number of entries it covers, at least 1
 * @param root the Merkle root, 32 bytes, not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record TreeHead(long size, byte[] root) {

  private static final int HASH_BYTES = 32;
  private static final int SIGNATURE_BYTES = 64;
  private static final Pattern SIGNED_NOTE = Pattern
      .compile("(([^\n]+)\n([1-9][0-9]{0,17})\n([A-Za-z0-9+/]{43}=)\n)\n(.+)\n", Pattern.DOTALL);
  private static final Pattern SIGNATURE_LINE = Pattern.compile("\u2014 ([^ \n]+) ([A-Za-z0-9+/]+={0,2})");

  /** Returns whether {@code text} is a well-formed checkpoint, without checking signatures. */
  public static boolean isWritten(String text) {
    Matcher parts = SIGNED_NOTE.matcher(text);
    return parts.matches()
        && parts.group(5).lines().allMatch(line -> SIGNATURE_LINE.matcher(line).matches());
  }

  /**
   * Parses a checkpoint and verifies the log's signature. Other signatures, such as those of witnesses, are ignored.
   *
   * @throws UnprovenException if it is malformed or not signed by {@code key}
   */
  public static TreeHead of(String checkpoint, VerifierKey key) throws UnprovenException {
    Matcher parts = SIGNED_NOTE.matcher(checkpoint);
    if (!parts.matches()) {
      throw new UnprovenException("the checkpoint is malformed: expected a signed note of at least five lines");
    }
    if (!parts.group(2).equals(key.name())) {
      throw new UnprovenException("the checkpoint does not belong to log " + key.name());
    }
    List<byte[]> signatures = signatures(parts, key);
    if (signatures.isEmpty() || !signatures.stream()
        .allMatch(
            signature -> signature.length == SIGNATURE_BYTES && key.isValidSignature(parts.group(1), signature))) {
      throw new UnprovenException("the checkpoint is not signed by the log key");
    }
    return new TreeHead(Long.parseLong(parts.group(3)), base64(parts.group(4)));
  }

  /** The signed text of a checkpoint and one key's signatures, not yet verified. */
  record SignedText(String text, List<byte[]> signatures) {}

  /** Extracts the signatures made by {@code key}, if any. */
  static SignedText extractSignatures(String checkpoint, VerifierKey key) throws UnprovenException {
    Matcher parts = SIGNED_NOTE.matcher(checkpoint);
    if (!parts.matches()) {
      throw new UnprovenException("the checkpoint is malformed: expected a signed note of at least five lines");
    }
    return new SignedText(parts.group(1), signatures(parts, key));
  }

  private static List<byte[]> signatures(Matcher note, VerifierKey key) throws UnprovenException {
    List<byte[]> found = new ArrayList<>();
    for (String line : note.group(5).split("\n", -1)) {
      Matcher parts = SIGNATURE_LINE.matcher(line);
      if (!parts.matches()) {
        throw new UnprovenException("the checkpoint has a malformed signature line");
      }
      byte[] signed = base64(parts.group(2));
      if (parts.group(1).equals(key.name()) && key.hasKeyHash(Arrays.copyOf(signed, VerifierKey.KEY_HASH_BYTES))) {
        found.add(Arrays.copyOfRange(signed, VerifierKey.KEY_HASH_BYTES, signed.length));
      }
    }
    return found;
  }

  private static byte[] base64(String text) throws UnprovenException {
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      if (Base64.getEncoder().encodeToString(bytes).equals(text)) {
        return bytes;
      }
    } catch (IllegalArgumentException e) {
      throw new UnprovenException("the checkpoint contains invalid base64: " + e.getMessage());
    }
    throw new UnprovenException("the checkpoint is not in canonical form");
  }

  /** Whether {@code entry} is number {@code index} of the tree; RFC 9162, section 2.1.3.2. */
  boolean includes(byte[] entry, long index, List<byte[]> path) {
    if (index < 0 || index >= size) {
      return false;
    }
    byte[] hash = Sha256.of(new byte[]{0}, entry);
    long nodeIndex = index;
    long lastIndex = size - 1;
    for (byte[] sibling : path) {
      if (lastIndex == 0 || sibling.length != HASH_BYTES) {
        return false;
      }
      if (nodeIndex % 2 == 1 || nodeIndex == lastIndex) {
        hash = Sha256.of(new byte[]{1}, sibling, hash);
        while (nodeIndex % 2 == 0 && nodeIndex != 0) {
          nodeIndex /= 2;
          lastIndex /= 2;
        }
      } else {
        hash = Sha256.of(new byte[]{1}, hash, sibling);
      }
      nodeIndex /= 2;
      lastIndex /= 2;
    }
    return lastIndex == 0 && Arrays.equals(hash, root);
  }

  /**
   * Verifies that the log of {@code older} is a prefix of this head's log.
   *
   * @param proof the consistency proof returned by the server
   * @throws UnprovenException if it is not, or the proof is invalid; the message says what happened to the log
   */
  public void checkExtends(TreeHead older, List<byte[]> proof) throws UnprovenException {
    if (size < older.size) {
      throw new UnprovenException("the log was truncated: its latest checkpoint covers " + size
          + " entries, but the older one covers " + older.size);
    }
    if (!isConsistentWith(older, proof)) {
      throw new UnprovenException("the log was forked: cannot prove that the " + size
          + " entries of its latest checkpoint start with the " + older.size + " entries of the older one");
    }
  }

  /** RFC 9162, section 2.1.4.2. */
  private boolean isConsistentWith(TreeHead older, List<byte[]> proof) {
    if (older.size == size) {
      return proof.isEmpty() && Arrays.equals(older.root, root);
    }
    List<byte[]> path = new ArrayList<>(proof);
    if (Long.bitCount(older.size) == 1) {
      path.addFirst(older.root);
    }
    if (path.isEmpty() || path.stream().anyMatch(hash -> hash.length != HASH_BYTES)) {
      return false;
    }
    long nodeIndex = older.size - 1;
    long lastIndex = size - 1;
    while (nodeIndex % 2 == 1) {
      nodeIndex /= 2;
      lastIndex /= 2;
    }
    byte[] olderRoot = path.removeFirst();
    byte[] newerRoot = olderRoot;
    for (byte[] hash : path) {
      if (lastIndex == 0) {
        return false;
      }
      if (nodeIndex % 2 == 1 || nodeIndex == lastIndex) {
        olderRoot = Sha256.of(new byte[]{1}, hash, olderRoot);
        newerRoot = Sha256.of(new byte[]{1}, hash, newerRoot);
        while (nodeIndex % 2 == 0 && nodeIndex != 0) {
          nodeIndex /= 2;
          lastIndex /= 2;
        }
      } else {
        newerRoot = Sha256.of(new byte[]{1}, newerRoot, hash);
      }
      nodeIndex /= 2;
      lastIndex /= 2;
    }
    return lastIndex == 0 && Arrays.equals(olderRoot, older.root) && Arrays.equals(newerRoot, root);
  }
}
