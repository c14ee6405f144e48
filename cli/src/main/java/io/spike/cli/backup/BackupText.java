package io.spike.cli.backup;

import io.spike.api.wire.JsonOutput;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Format;
import io.spike.cli.Progress;
import io.spike.cli.YamlText;
import io.spike.store.backup.Backup;
import io.spike.store.backup.BackupFile;
import io.spike.store.cluster.Cluster;
import io.spike.store.files.DamagedException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads backups, and puts in words what they say. */
final class BackupText {

  private static final int BUFFER = 256 * 1024;
  /** A number or a truth value. No other field looks so: clusters, hashes and positions are longer, or have a point. */
  private static final Pattern TYPED = Pattern.compile("[0-9]{1,10}|true|false");

  private BackupText() {}

  /** Reads all of a file, to its end; ends with {@link ExitCode#VERIFICATION_FAILED} where it is not what was written. */
  static Backup read(String name, Console console) throws CommandException {
    return read(name, console, "verifying the backup", (_, _) -> {});
  }

  /** The same, with every part of it seen. */
  static Backup read(String name, Console console, String activity, BackupFile.Reader reader) throws CommandException {
    try (
        InputStream in = new BufferedInputStream(Progress.reading(console.directory().resolve(name), console, activity),
            BUFFER)) {
      return BackupFile.read(in, reader);
    } catch (DamagedException e) {
      throw new CommandException(ExitCode.VERIFICATION_FAILED,
          "the backup '" + name + "' is not good: " + e.getMessage() + ".");
    } catch (IOException | InvalidPathException e) {
      throw CommandException.usage("the backup '" + name + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  /** Which shards open it: while the root key is rotated, those of either epoch. */
  static String shards(Cluster cluster) {
    return cluster.openEpochs().stream().map(epoch -> epoch.threshold() + " of " + epoch.shares() + ", root epoch "
        + Integer.toUnsignedString(epoch.number())).collect(Collectors.joining("; or "));
  }

  static void print(Backup backup, Console console) {
    lines(backup).forEach((name, value) -> console.out().print(name + " ".repeat(11 - name.length()) + value + "\n"));
  }

  static void print(Backup backup, Console console, Format format) {
    switch (format) {
      case HUMAN -> print(backup, console);
      case YAML -> console.out().print(YamlText.document(fields(backup)));
      case JSON -> {
        JsonOutput json = new JsonOutput().beginObject();
        fields(backup).forEach((name, value) -> {
          json.name(name);
          if (TYPED.matcher(value).matches()) {
            json.raw(value.getBytes(StandardCharsets.UTF_8));
          } else {
            json.string(value);
          }
        });
        console.out().println(new String(json.endObject().finish(), StandardCharsets.UTF_8));
      }
    }
  }

  private static Map<String, String> lines(Backup backup) {
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put("Cluster", HexFormat.of().formatHex(backup.cluster().clusterId()));
    lines.put("Position", backup.position().toString());
    lines.put("Time", time(backup));
    lines.put("Shards", shards(backup.cluster()));
    lines.put("Log key", backup.key());
    lines.put("Signed", backup.signed() ? "all of it" : "entries up to " + backup.signedUpTo() + " alone");
    lines.put("SHA-256", HexFormat.of().formatHex(backup.hash()));
    return lines;
  }

  private static Map<String, String> fields(Backup backup) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("cluster", HexFormat.of().formatHex(backup.cluster().clusterId()));
    fields.put("position", backup.position().toString());
    fields.put("time", time(backup));
    fields.put("threshold", Integer.toString(backup.cluster().threshold()));
    fields.put("shares", Integer.toString(backup.cluster().shares()));
    fields.put("rootEpoch", Integer.toUnsignedString(backup.cluster().rootEpoch()));
    fields.put("logKey", backup.key());
    fields.put("signed", Boolean.toString(backup.signed()));
    fields.put("sha256", HexFormat.of().formatHex(backup.hash()));
    return fields;
  }

  private static String time(Backup backup) {
    return Instant.ofEpochSecond(0, backup.time()).toString();
  }
}
