package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.command.ResultCode;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogStore;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Uploads a backup file into an empty cluster, and prints the next steps. */
final class BackupUpload {

  private BackupUpload() {}

  /** Can still stop the restore, which takes effect only with its last chunk. */
  @FunctionalInterface
  interface FinalCheck {
    void run() throws CommandException;
  }

  /** Writes a temporary store as an unsigned backup with this ID. */
  static Backup prepare(LogStore log, byte[] id, Path file, Console console) throws IOException {
    try (Progress progress = Progress.start(console, "preparing the upload");
        LogCopy copy = log.copy().orElseThrow();
        OutputStream out = new BufferedOutputStream(progress.counting(Files.newOutputStream(file)))) {
      return BackupFile.write(copy, id, Optional.empty(), out);
    }
  }

  static Backup send(SpikeClient client, String name, RestoreJob job, FinalCheck check) throws CommandException {
    Console console = job.console;
    boolean rehearses = job.parsed.has(BackupRestore.REHEARSAL);
    Consumer<byte[]> upload = rehearses ? client.backups()::rehearse : client.backups()::restore;
    List<byte[]> last = new ArrayList<>();
    Backup restored = BackupInspector.read(name, console, "restoring", (chunk, proposal) -> {
      if (chunk.isLast())
        last.add(proposal);
      else
        upload.accept(proposal);
    });
    check.run();
    try (Progress _ = Progress.start(console, "completing the restore")) {
      last.forEach(upload);
    }
    ResultCode.RESTORED.record(console);
    if (!job.explainsUnsealing) {
      console.out().println("Restored the cluster to position " + restored.position() + ".");
      return restored;
    }
    console.out()
        .print("The cluster is restored to position " + restored.position()
            + ". Recovery shards needed to unseal it: " + BackupInspector.describeRequiredShards(restored.cluster())
            + ".\nIf 'spike status' shows it as sealed, run 'spike operator shards submit' once for each shard.\n");
    if (restored.cluster().featureLevel() >= FeatureLevel.SHARD_HOLDERS)
      console.notice("if holders are registered, a threshold of them can unseal it instead: see "
          + "'spike operator holders shard NAME --root-epoch " + restored.cluster().rootEpoch() + "'");
    return restored;
  }

  static int run(SpikeClient client, String name, RestoreJob job) throws CommandException {
    Console console = job.console;
    Backup restored = send(client, name, job, () -> {});
    if (job.parsed.has(BackupRestore.REHEARSAL)) {
      console.notice("this cluster is permanently a rehearsal. It has the original's secrets and keys, without the "
          + (job.undoneNotice.isPresent()
              ? "latest revocations"
              : "revocations after " + BackupInspector.time(restored))
          + ", so keep clients away and delete it afterwards");
      job.undoneNotice.ifPresent(console::notice);
      return ExitCode.OK;
    }
    console.notice(job.undoneNotice.orElse("everything after " + BackupInspector.time(restored)
        + " is undone, including revocations. After "
        + "unsealing, repeat later deletions of policies and issuers, login blocks, token and secret ID revocations, tenant suspensions and "
        + "erasures, and secret rotations; an audit export of the old cluster lists them")
        + ". Keep the old cluster stopped");
    if (!job.parsed.has(TargetFlags.FROM))
      console
          .notice("a file cannot show a later compromise: if you ran 'spike operator rotate all' after it was saved, "
              + "the old keys are back, and you must run that again");
    console.notice("check 'spike secret rotation list': a waiting rule runs only after 'spike secret rotate' or "
        + "'spike secret rotation resume'");
    return ExitCode.OK;
  }

}
