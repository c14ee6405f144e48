package io.spike.raft.recovery;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetaFileCopyTest {

  private static final int FIRST_INDEX = 5;

  private final Path log;
  private final Path configuration;

  /** A log whose only entry is a configuration. */
  MetaFileCopyTest(@TempDir Path directory) throws IOException {
    log = Files.createDirectory(directory.resolve("current"));
    configuration = log.resolve("raft-meta.conf");
    ByteArrayOutputStream record = new ByteArrayOutputStream();
    members(2, FIRST_INDEX).writeDelimitedTo(record);
    CRC32C checksum = new CRC32C();
    checksum.update(record.toByteArray());
    Files.write(log.resolve("log_inprogress_" + FIRST_INDEX), ByteBuffer.allocate(1024)
        .put("RaftLog1".getBytes(US_ASCII)).put(record.toByteArray()).putInt((int) checksum.getValue()).array());
    Files.writeString(log.resolve("raft-meta"), "term=2\nvotedFor=a\n");
  }

  private static LogEntryProto members(long term, long index) {
    return LogEntryProto.newBuilder().setTerm(term).setIndex(index)
        .setConfigurationEntry(RaftConfigurationProto.newBuilder()
            .addPeers(RaftPeerProto.newBuilder().setId(ByteString.copyFromUtf8("a")).setAddress("a:8555")))
        .build();
  }

  @Test
  void everyFlippedBitOfConfigurationIsFoundOrHarmless() throws IOException {
    byte[] intact = members(2, FIRST_INDEX).toByteArray();
    Files.write(configuration, intact);
    new MetaFileCopy(log).save();
    assertThat(LogCheck.findDamage(log)).isEmpty();

    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] damaged = intact.clone();
      damaged[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(configuration, damaged);
      if (LogCheck.findDamage(log).isEmpty() && !MetaFiles.haveSameMembers(damaged, intact)) {
        // Ratis then takes the later configuration from the log.
        assertThat(MetaFiles.configurationIndex(damaged).orElseThrow()).as("bit %d", bit).isLessThan(FIRST_INDEX);
      }
    }
  }

  /** Ratis stores them without a term, and before the snapshot has arrived. */
  @Test
  void configurationsFromSnapshotsMayBeAheadOfLog() throws IOException {
    Files.write(configuration, members(0, 100).toByteArray());
    new MetaFileCopy(log).save();
    Files.write(configuration, members(0, 200).toByteArray());

    assertThat(LogCheck.findDamage(log)).isEmpty();
  }
}
