package io.spike.nexus.comparison;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * The message in which replicas exchange their state hashes to detect divergence, used as both request and response.
 *
 * @param node the sender's configured name
 * @param incarnation a number unique to this start of the sender's process
 */
record ComparisonReport(String node, long incarnation, long appliedIndex, List<ComparisonFinding> findings) {

  private static final int FORMAT = 1;
  private static final int MAX_FINDINGS = 64;
  private static final int HASH_BYTES = 32;
  private static final int TAG_HASHED = 1;
  private static final int TAG_UNREADABLE = 2;
  private static final int TAG_ABSTAINS = 3;
  private static final int TAG_STILL_READING = 4;

  ComparisonReport {
    findings = List.copyOf(findings);
  }

  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      out.writeUTF(node);
      out.writeLong(incarnation);
      out.writeLong(appliedIndex);
      out.writeByte(findings.size());
      for (ComparisonFinding finding : findings) {
        out.writeLong(finding.raftIndex());
        writeVote(out, Optional.of(finding.stateVote()));
        writeVote(out, finding.rowsVote());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private static void writeVote(DataOutputStream out, Optional<ComparisonVote> vote) throws IOException {
    if (vote.isEmpty()) {
      out.writeByte(TAG_STILL_READING);
      return;
    }
    switch (vote.get()) {
      case ComparisonVote.Hashed(String hash) -> {
        out.writeByte(TAG_HASHED);
        out.write(HexFormat.of().parseHex(hash));
      }
      case ComparisonVote.DataUnreadable _ -> out.writeByte(TAG_UNREADABLE);
      case ComparisonVote.Abstains _ -> out.writeByte(TAG_ABSTAINS);
    }
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for anything else. */
  static ComparisonReport decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      require(in.readUnsignedByte() == FORMAT);
      String node = in.readUTF();
      long incarnation = in.readLong();
      long appliedIndex = in.readLong();
      int count = in.readUnsignedByte();
      require(count <= MAX_FINDINGS);
      List<ComparisonFinding> findings = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        findings.add(
            new ComparisonFinding(in.readLong(), readVote(in).orElseThrow(ComparisonReport::malformed), readVote(in)));
      }
      return new ComparisonReport(node, incarnation, appliedIndex, findings);
    } catch (IOException _) {
      throw malformed();
    }
  }

  private static Optional<ComparisonVote> readVote(DataInputStream in) throws IOException {
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case TAG_HASHED -> {
        byte[] hash = in.readNBytes(HASH_BYTES);
        require(hash.length == HASH_BYTES);
        yield Optional.of(ComparisonVote.Hashed.of(hash));
      }
      case TAG_UNREADABLE -> Optional.of(new ComparisonVote.DataUnreadable());
      case TAG_ABSTAINS -> Optional.of(new ComparisonVote.Abstains());
      case TAG_STILL_READING -> Optional.empty();
      default -> throw malformed();
    };
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw malformed();
    }
  }

  private static IllegalArgumentException malformed() {
    return new IllegalArgumentException("malformed consistency report from another node");
  }
}
