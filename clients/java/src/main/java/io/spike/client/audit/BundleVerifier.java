package io.spike.client.audit;

import io.spike.api.AuditBundle;
import io.spike.api.AuditBundle.AuditRecord;
import io.spike.api.AuditBundle.OpenedPart;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.GoTime;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies a bundle: a Merkle proof that one entry is in the signed log, with the entry's disclosed payloads (its
 * parts). Needs only the bundle and the log's public key. Specified in docs/reference/verify.md, section "Proof bundles".
 * Stateless and thread-safe.
 */
public final class BundleVerifier {

  static final int DESCRIPTOR_PAYLOAD = 1;
  private static final int SALT_BYTES = 32;

  private BundleVerifier() {}

  /**
   * The verified content of a bundle.
   *
   * @param log the log's name
   * @param head the signed tree head, which may also have other signatures
   * @param size the number of entries that the head covers
   * @param sequence the entry's sequence number
   * @param record the entry in readable form, fully covered by the signature
   * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer, also covered by the signature;
   *     otherwise empty
   */
  public record Proven(String log, String head, long size, long sequence, AuditRecord record, String login) {

    /** Creates a result without a login. */
    public Proven(String log, String head, long size, long sequence, AuditRecord record) {
      this(log, head, size, sequence, record, "");
    }

    /** Creates a result without the head's text. */
    public Proven(String log, long size, long sequence, AuditRecord record) {
      this(log, "", size, sequence, record);
    }
  }

  /** Whether the entry has an actor and a path that the bundle does not reveal, as when its tenant is sealed or erased. */
  public static boolean lacksDetails(AuditBundle bundle) throws UnprovenException {
    return bundle.parts().isEmpty() && StoredEntry.read(bundle.entry()).commitments().containsKey(DESCRIPTOR_PAYLOAD);
  }

  /**
   * Verifies a bundle and returns what it proves.
   *
   * @param bundle the JSON returned by the server
   * @throws UnprovenException if verification fails
   */
  public static Proven verify(byte[] bundle, VerifierKey key) throws UnprovenException {
    AuditBundle decoded;
    try {
      decoded = Codecs.of(AuditBundle.class).decode(bundle);
    } catch (BadMessageException e) {
      throw new UnprovenException("cannot parse the bundle: " + e.getMessage());
    }
    return verify(decoded, key);
  }

  static Proven verify(AuditBundle bundle, VerifierKey key) throws UnprovenException {
    if (!bundle.format().equals(AuditBundle.FORMAT)) {
      throw new UnprovenException("the bundle is not in format " + AuditBundle.FORMAT);
    }
    if (!bundle.logKey().equals(key.id())) {
      throw new UnprovenException("the bundle does not belong to log " + key.name());
    }
    TreeHead head = TreeHead.of(bundle.checkpoint(), key);
    if (!head.includes(bundle.entry(), bundle.sequence() - 1, bundle.inclusion())) {
      throw new UnprovenException("the entry is not in the log at this sequence number");
    }
    StoredEntry entry = StoredEntry.read(bundle.entry());
    if (entry.sequence() != bundle.sequence()) {
      throw new UnprovenException("the entry's sequence number does not match the bundle");
    }
    Descriptor descriptor = verifiedDescriptor(bundle.parts(), entry);
    AuditRecord proven = toAuditRecord(entry, descriptor);
    if (!proven.equals(bundle.record())) {
      throw new UnprovenException("the record does not match the entry");
    }
    return new Proven(key.name(), bundle.checkpoint(), head.size(), bundle.sequence(), proven,
        descriptor == null ? "" : descriptor.login());
  }

  static @Nullable Descriptor verifiedDescriptor(List<OpenedPart> parts, StoredEntry entry) throws UnprovenException {
    if (parts.isEmpty()) {
      return null;
    }
    if (parts.size() > 1) {
      throw new UnprovenException("the bundle discloses a payload other than the entry's descriptor");
    }
    return Descriptor.read(verifiedContent(parts.getFirst(), DESCRIPTOR_PAYLOAD, entry));
  }

  /** Returns the content of payload {@code number} after checking it against the entry's commitment. */
  static byte[] verifiedContent(OpenedPart part, int number, StoredEntry entry) throws UnprovenException {
    byte[] commitment = entry.commitments().get(part.part());
    if (part.part() != number || commitment == null) {
      throw new UnprovenException("the bundle discloses a payload other than the entry's descriptor");
    }
    byte[] length = ByteBuffer.allocate(4).putInt(part.content().length).array();
    byte[] committed = Sha256.of(new byte[]{2, (byte) number}, part.salt(), length, part.content());
    if (part.salt().length != SALT_BYTES || !Arrays.equals(commitment, committed)) {
      throw new UnprovenException(
          "the " + (number == DESCRIPTOR_PAYLOAD ? "descriptor" : "text") + " does not match the entry's commitment");
    }
    return part.content();
  }

  static AuditRecord toAuditRecord(StoredEntry entry, @Nullable Descriptor descriptor) throws UnprovenException {
    String kind = EntryKinds.names().get(entry.kind());
    if (kind == null) {
      throw new UnprovenException("this verifier does not support entry kind " + entry.kind() + "; upgrade it");
    }
    String time = GoTime.format(Instant.ofEpochSecond(0, entry.time()));
    return descriptor == null
        ? new AuditRecord(time, entry.tenant(), kind, entry.version(), null, null, null, null, null, null)
        : new AuditRecord(time, entry.tenant(), kind, entry.version(), descriptor.actor(), descriptor.path(),
            descriptor.policy(),
            descriptor.reason(), descriptor.address(), descriptor.operation());
  }
}
