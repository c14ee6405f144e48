package io.spike.store.history;

import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecordProgress;
import io.spike.store.audit.AuditEvent;
import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.AuditEnvelope;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.proto.BlockItem;
import io.spike.store.proto.Descriptor;
import io.spike.store.segment.AccessBatch;
import io.spike.store.segment.Section;
import io.spike.store.segment.SegmentCodec;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A log entry with its descriptor and access records. Methods that decrypt check the result against the entry. They
 * throw {@link SealedException} without the tenant's keys, and {@link IllegalStateException} for damaged data.
 */
public final class LoggedEntry {

  /** Where the payloads are. */
  interface Items {
    Optional<BlockItem> get(BlockId block, long sequence) throws DecryptionException;

    /** Needs no key. */
    boolean has(BlockId block, long sequence);
  }

  private final AuditLog source;
  private final Entry entry;
  private final Header header;
  private final List<Section> sections;
  private final Items items;

  LoggedEntry(AuditLog source, Entry entry, List<Section> sections, Items items) {
    this.source = source;
    this.entry = entry;
    this.header = entry.header();
    this.sections = sections;
    this.items = items;
  }

  public Entry entry() {
    return entry;
  }

  public Header header() {
    return header;
  }

  /** The bytes that the Merkle tree hashes. */
  public byte[] bytes() {
    return EntryCodec.encode(entry);
  }

  /** Empty unless this is an {@link AccessBatch}. */
  public List<Section> sections() {
    return sections;
  }

  /** The tenants whose data the entry has. */
  public List<Integer> tenants() {
    return entry.event() instanceof AccessBatch
        ? sections.stream().map(Section::tenant).toList()
        : List.of(header.tenant());
  }

  /** A tenant's section. An AccessRecorded entry counts as one, but does not say how many records are missing. */
  public Optional<Section> section(int tenant) {
    if (entry.event() instanceof AuditEvent.AccessRecorded event && tenant == header.tenant()) {
      return Optional.of(new Section(tenant, event.start(), event.first(), event.last(), 0, event.root()));
    }
    return sections.stream().filter(section -> section.tenant() == tenant).findFirst();
  }

  /** The node whose access records this entry has; empty for other kinds. */
  public String node() {
    return switch (entry.event()) {
      case AccessBatch batch -> batch.node();
      case AuditEvent.AccessRecorded recorded -> recorded.node();
      default -> "";
    };
  }

  /** How far that node's records of a tenant go with this entry. */
  public Optional<AccessRecordProgress> progress(int tenant) {
    return section(tenant).map(section -> new AccessRecordProgress(header.sequence(), section.start(), section.last()));
  }

  public boolean hasRecords(int tenant) {
    return section(tenant).isPresent() && items.has(BlockId.ofRecords(tenant), header.sequence());
  }

  public boolean hasPayload(PayloadType type) {
    if (type == PayloadType.DESCRIPTOR) {
      return header.payload(type).isPresent() && items.has(BlockId.ofDescriptor(header), header.sequence());
    }
    return type == PayloadType.VALUE && entry.event() instanceof AuditEvent.AccessRecorded
        ? hasRecords(header.tenant())
        : source.log.hasPayload(header.sequence(), type);
  }

  /** A tenant's access records; empty if it has none here, or they were removed. */
  public Optional<AccessFrame> frame(int tenant) {
    try {
      return decryptFrame(tenant);
    } catch (DecryptionException e) {
      throw undecryptable(tenant, e);
    }
  }

  /** Empty if the entry has none, or it was removed. */
  public Optional<DecryptedDescriptor> descriptor() {
    try {
      return decryptDescriptor();
    } catch (DecryptionException e) {
      throw undecryptable(header.tenant(), e);
    }
  }

  /** A payload as it is stored. */
  public Optional<BlockItem> item(BlockId block) throws DecryptionException {
    return items.get(block, header.sequence());
  }

  /** As {@link #frame}, for callers that continue after damaged data. */
  public Optional<AccessFrame> decryptFrame(int tenant) throws DecryptionException {
    Section section = section(tenant).orElse(null);
    BlockItem item = section == null ? null : item(BlockId.ofRecords(tenant)).orElse(null);
    if (section == null || item == null) {
      return Optional.empty();
    }
    byte[] encrypted = item.getEncrypted().toByteArray();
    byte[] content;
    if (encrypted.length == 0) {
      content = item.getContent().toByteArray();
    } else if (sections.isEmpty()) {
      content = source.unsealed.get().decryptor().value(header, encrypted);
    } else {
      content = AuditEnvelope.decrypt(source.keys(tenant), section.root(), encrypted);
    }
    AccessFrame frame = AccessFrame.decode(section.first(), content);
    // Authenticated encryption binds the original ciphertext to its entry, but not a packed copy.
    if (frame.lastNumber() != section.last()
        || (encrypted.length == 0 && !Arrays.equals(frame.root(), section.root()))) {
      throw new DecryptionException("the records do not match the entry's commitment");
    }
    return Optional.of(frame);
  }

  /** As {@link #descriptor}, for callers that continue after damaged data. */
  public Optional<DecryptedDescriptor> decryptDescriptor() throws DecryptionException {
    PayloadInfo info = header.payload(PayloadType.DESCRIPTOR).orElse(null);
    BlockItem item = info == null ? null : item(BlockId.ofDescriptor(header)).orElse(null);
    if (info == null || item == null) {
      return Optional.empty();
    }
    if (!item.getEncrypted().isEmpty()) {
      return Optional
          .of(source.unsealed.get().decryptor().descriptorWithSalt(header, item.getEncrypted().toByteArray()));
    }
    var salted = new Payload.SaltedContent(item.getSalt().toByteArray(), item.getContent().toByteArray());
    if (!Arrays.equals(salted.commitment(PayloadType.DESCRIPTOR), info.commitment())) {
      throw new DecryptionException("the descriptor does not match the entry's commitment");
    }
    return Optional.of(DecryptedDescriptor.of(salted, SegmentCodec.parse(Descriptor.parser(), salted.content())));
  }

  private IllegalStateException undecryptable(int tenant, DecryptionException e) {
    // Missing keys do not mean that the entry is damaged.
    source.keys(tenant);
    return new IllegalStateException("entry " + header.sequence() + " cannot be decrypted: " + e.getMessage(), e);
  }
}
