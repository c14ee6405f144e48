package io.spike.bench.micro;

import io.spike.bench.alone.InProcessStore;
import io.spike.store.files.FileTrees;
import io.spike.store.log.BatchFrame;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One sample write of a secret in its two encoded forms, as input for microbenchmarks.
 *
 * @param proposal the encrypted request that Raft replicates; not copied
 * @param entry the event log entry that a store wrote for it; not copied
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record WrittenPut(byte[] proposal, byte[] entry) {

  static WrittenPut write() throws IOException {
    Path directory = Files.createTempDirectory("spike-put-");
    try (InProcessStore inProcess = InProcessStore.create(directory, 2)) {
      byte[] proposal = inProcess.encrypt(1, "request", InProcessStore.START_NANOS, Samples.put(0));
      inProcess.applyOrThrow(BatchFrame.encode(InProcessStore.START_NANOS, List.of(proposal)));
      return new WrittenPut(proposal,
          inProcess.store().log().entryBytes(inProcess.store().state().sequence()).orElseThrow());
    } finally {
      FileTrees.delete(directory);
    }
  }
}
