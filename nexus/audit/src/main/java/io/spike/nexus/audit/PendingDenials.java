package io.spike.nexus.audit;

import io.spike.store.AccessRecordCrypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.files.FileTrees;
import io.spike.store.proposal.Caller;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Denials kept on disk while this node is sealed or the log is unavailable, encrypted so that it can read them after unsealing. There is one file
 * per node start, rewritten on each change. Not thread-safe.
 */
final class PendingDenials {

  private static final Logger LOG = LoggerFactory.getLogger(PendingDenials.class);
  private static final String SUFFIX = ".denials";

  private final AccessRecordCrypto crypto;
  private final Path currentRunFile;
  private final Deque<Path> previousRunFiles = new ArrayDeque<>();
  private List<Denial> savedDenials = List.of();

  /** Uses {@code directory}, creating it if needed. */
  PendingDenials(Path directory, AccessRecordCrypto crypto) throws IOException {
    this.crypto = crypto;
    this.currentRunFile = directory.resolve(UUID.randomUUID() + SUFFIX);
    Files.createDirectories(directory);
    try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*" + SUFFIX + "*")) {
      for (Path file : found) {
        if (file.toString().endsWith(SUFFIX)) {
          previousRunFiles.add(file);
        } else {
          // A partial write from a crashed process; the file it was to replace still exists.
          Files.delete(file);
        }
      }
    }
  }

  /** Whether any denials from this run are on disk. */
  boolean hasSaved() {
    return !savedDenials.isEmpty();
  }

  void save(List<Denial> denials) throws IOException {
    if (denials.equals(savedDenials)) {
      return;
    }
    if (denials.isEmpty()) {
      Files.delete(currentRunFile);
    } else {
      write(currentRunFile, denials);
    }
    savedDenials = denials;
  }

  /**
   * Records the denials of earlier runs. Once {@code tryRecord} returns false, that one and the rest are kept for next
   * time. The store must be unsealed.
   */
  void recordFromPreviousRuns(Predicate<Denial> tryRecord) throws IOException {
    while (!previousRunFiles.isEmpty()) {
      Path file = previousRunFiles.getFirst();
      List<Denial> denials = read(file);
      int recordedCount = 0;
      while (recordedCount < denials.size() && tryRecord.test(denials.get(recordedCount))) {
        recordedCount++;
      }
      if (recordedCount < denials.size()) {
        if (recordedCount > 0) {
          write(file, denials.subList(recordedCount, denials.size()));
        }
        return;
      }
      Files.delete(file);
      previousRunFiles.removeFirst();
    }
  }

  private void write(Path file, List<Denial> denials) throws IOException {
    FileTrees.write(file, crypto.encryptToSealTimeKey(encode(denials)));
  }

  private List<Denial> read(Path file) throws IOException {
    try {
      return decode(crypto.decryptBySealTimeKey(Files.readAllBytes(file)));
    } catch (DecryptionException e) {
      LOG.error("the denials in {} are missing from the audit log: {}", file, e.getMessage());
      return List.of();
    }
  }

  private static byte[] encode(List<Denial> denials) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeInt(denials.size());
    for (Denial denial : denials) {
      Caller caller = denial.caller();
      for (String text : List.of(denial.recordId(), caller.spiffeId(), caller.policy(), caller.address(),
          denial.operation(), denial.resource())) {
        out.writeUTF(text);
      }
      out.writeInt(denial.count());
      out.writeLong(denial.firstTimeNanos());
      out.writeLong(denial.lastTimeNanos());
    }
    // At the end, where earlier versions stop reading.
    for (Denial denial : denials) {
      out.writeUTF(denial.caller().presenter());
    }
    for (Denial denial : denials) {
      out.writeUTF(denial.caller().login());
    }
    return bytes.toByteArray();
  }

  private static List<Denial> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<Denial> denials = new ArrayList<>();
    for (int n = in.readInt(); n > 0; n--) {
      denials.add(new Denial(in.readUTF(), new Caller(in.readUTF(), in.readUTF(), in.readUTF()), in.readUTF(),
          in.readUTF(), in.readInt(), in.readLong(), in.readLong()));
    }
    for (int i = 0; i < denials.size() && in.available() > 0; i++) {
      denials.set(i, denials.get(i).presentedBy(in.readUTF()));
    }
    for (int i = 0; i < denials.size() && in.available() > 0; i++) {
      denials.set(i, denials.get(i).withLogin(in.readUTF()));
    }
    return denials;
  }
}
