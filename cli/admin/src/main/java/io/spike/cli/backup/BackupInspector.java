package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.Cluster;
import io.spike.store.files.DamagedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.InvalidPathException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads and verifies backup files, and prints their summary. */
final class BackupInspector {

  private static final int BUFFER_BYTES = 256 * 1024;

  private BackupInspector() {}

  /** Reads and verifies a whole backup; fails with {@link ExitCode#VERIFICATION_FAILED} if it is damaged. */
  static Backup read(String name, Console console) throws CommandException {
    return read(name, console, "verifying the backup", (_, _) -> {});
  }

  /** Also passes each chunk to {@code reader}. */
  static Backup read(String name, Console console, String activity, BackupFile.Reader reader) throws CommandException {
    try (
        InputStream in = new BufferedInputStream(
            Progress.openFile(console.directory().resolve(name), console, activity),
            BUFFER_BYTES)) {
      return BackupFile.read(in, reader);
    } catch (DamagedException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "the backup '" + name + "' failed verification: " + e.getMessage() + ".");
    } catch (IOException | InvalidPathException e) {
      throw CommandException.usage("the backup '" + name + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  /**
   * The recovery shards that decrypt the backup. During a root key rotation, those of either key version (epoch) do.
   */
  static String describeRequiredShards(Cluster cluster) {
    return cluster.validRootEpochs().stream().map(epoch -> epoch.threshold() + " of " + epoch.shares() + ", root epoch "
        + Integer.toUnsignedString(epoch.number())).collect(Collectors.joining("; or "));
  }

  static void print(Backup backup, Console console) {
    summaryLines(backup)
        .forEach((name, value) -> console.out().print(name + " ".repeat(11 - name.length()) + value + "\n"));
  }

  static void print(Backup backup, Console console, Format format) {
    Map<String, Object> json = fields(backup);
    // The released YAML form has only strings.
    Fields yaml = new Fields();
    json.forEach((name, value) -> yaml.add(name, value instanceof List ? value : value.toString()));
    new Renderer(console.out(), format, Renderer.Style.COMPACT).print(json, yaml, () -> print(backup, console));
  }

  private static Map<String, String> summaryLines(Backup backup) {
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put("Cluster", HexFormat.of().formatHex(backup.cluster().clusterId()));
    lines.put("Position", backup.position().toString());
    lines.put("Time", time(backup));
    lines.put("Shards", describeRequiredShards(backup.cluster()));
    lines.put("Log key", backup.key());
    lines.put("Signed", backup.signed() ? "all entries" : "only entries up to " + backup.signedUpTo());
    lines.put("SHA-256", HexFormat.of().formatHex(backup.hash()) + " (without the last 32 bytes)");
    if (!backup.archivedSegments().isEmpty())
      lines.put("Archive", backup.archivedSegments().size()
          + " audit segments are only in the archive; 'spike operator backup inspect -f json' names them");
    if (backup.origin().isRehearsal())
      lines.put("Rehearsal", "after position " + positionBeforeRehearsal(backup));
    return lines;
  }

  private static Map<String, Object> fields(Backup backup) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("cluster", HexFormat.of().formatHex(backup.cluster().clusterId()));
    fields.put("position", backup.position().toString());
    fields.put("time", time(backup));
    fields.put("threshold", backup.cluster().threshold());
    fields.put("shares", backup.cluster().shares());
    fields.put("rootEpoch", Integer.toUnsignedLong(backup.cluster().rootEpoch()));
    fields.put("logKey", backup.key());
    fields.put("signed", backup.signed());
    fields.put("sha256", HexFormat.of().formatHex(backup.hash()));
    if (!backup.archivedSegments().isEmpty())
      fields.put("archivedSegments", backup.archivedSegments());
    if (backup.origin().isRehearsal())
      fields.put("rehearsalAfter", positionBeforeRehearsal(backup));
    return fields;
  }

  /** The last position of the original cluster in the backup of a rehearsal. */
  static String positionBeforeRehearsal(Backup backup) {
    long sequence = backup.origin().rehearsalSequence() - 1;
    return (backup.cluster().epochEndSequences().indexOf(sequence) + 1) + "." + sequence;
  }

  static String time(Backup backup) {
    return Instant.ofEpochSecond(0, backup.time()).toString();
  }
}
