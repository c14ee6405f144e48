package io.spike.store.history;

import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.PaddedCipher;
import io.spike.store.log.LogStore;
import io.spike.store.proto.ArchiveObject;
import io.spike.store.proto.ArchivedRows;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.SegmentRow;
import io.spike.store.segment.SegmentCodec;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Encrypts, stores, verifies and reads archive objects. Failures throw {@link ArchiveUnavailableException}. Thread-safe. */
public final class ArchivedSegments {

  private record Downloaded(String name, Map<ByteString, ByteString> rows) {}

  private static final Logger LOG = LoggerFactory.getLogger(ArchivedSegments.class);

  private final LogStore log;
  private volatile @Nullable SegmentArchive target;
  /** Consecutive pages of a query usually need the same segment. Its blocks stay encrypted. */
  private volatile @Nullable Downloaded lastRead;

  ArchivedSegments(LogStore log) {
    this.log = log;
  }

  void use(SegmentArchive archive) {
    target = archive;
    lastRead = null;
  }

  /** Stores a segment's rows and reads them back. A retry writes the same object. */
  public ArchiveObject upload(SegmentInfo segment, ArchivedRows rows) {
    if (log.origin().isRehearsal()) {
      throw new ArchiveUnavailableException("a rehearsal never writes to the audit archive, so it keeps its records");
    }
    byte[] content = cipher(segment).encryptDeterministically(rows.toByteArray());
    byte[] hash = Crypto.sha256(content);
    String name = String.format(Locale.ROOT, "%s%016d-%s.segment", namePrefix(), segment.getFirst(),
        HexFormat.of().formatHex(hash, 0, 8));
    ArchiveObject object = ArchiveObject.newBuilder().setName(name).setSha256(wrap(hash)).setSize(content.length)
        .build();
    try {
      requireTarget().put(name, content);
    } catch (IOException e) {
      throw failure("write", object, e);
    }
    download(object);
    return object;
  }

  /** Differs between a cluster and each restored copy of it. */
  private String namePrefix() {
    return "audit-" + log.shortHistoryId().orElseThrow() + "-";
  }

  /** Leaves an object from before a restore, because the original cluster may still use it. */
  public void delete(ArchiveObject object) {
    if (!object.getName().startsWith(namePrefix())) {
      LOG.info("this cluster does not need archive object {} any more; it predates a restore, so it is not deleted",
          object.getName());
      return;
    }
    try {
      requireTarget().delete(object.getName());
    } catch (IOException e) {
      throw failure("delete", object, e);
    }
  }

  Map<ByteString, ByteString> rows(SegmentInfo segment) {
    ArchiveObject object = segment.getArchived();
    Downloaded cached = lastRead;
    if (cached == null || !cached.name.equals(object.getName())) {
      try {
        cached = new Downloaded(object.getName(),
            SegmentCodec.parse(ArchivedRows.parser(), cipher(segment).decrypt(new byte[0], download(object)))
                .getRowsList().stream().collect(Collectors.toMap(SegmentRow::getKey, SegmentRow::getValue)));
      } catch (DecryptionException e) {
        throw failure("decrypt", object, e);
      }
      lastRead = cached;
    }
    return cached.rows;
  }

  byte[] download(ArchiveObject object) {
    try {
      byte[] content = requireTarget().get(object.getName());
      if (!wrap(Crypto.sha256(content)).equals(object.getSha256())) {
        throw new IOException("its checksum does not match");
      }
      return content;
    } catch (IOException e) {
      throw failure("read", object, e);
    }
  }

  private static PaddedCipher cipher(SegmentInfo segment) {
    return PaddedCipher.consuming(segment.getArchiveKey().toByteArray());
  }

  private SegmentArchive requireTarget() {
    SegmentArchive archive = target;
    if (archive == null) {
      throw new ArchiveUnavailableException("this node has no audit archive; set SPIKE_NEXUS_AUDIT_ARCHIVE");
    }
    return archive;
  }

  private static ArchiveUnavailableException failure(String action, ArchiveObject object, Exception cause) {
    return new ArchiveUnavailableException("cannot " + action + " " + object.getName() + " in the audit archive: "
        + (cause instanceof NoSuchFileException ? "it does not exist" : cause.getMessage()));
  }
}
