package io.spike.cli.init.spec;

import io.spike.api.wire.RawJson;
import io.spike.cli.context.JsonFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Fields;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@code spike init finish} has done so far.
 *
 * @param clusterId empty until the cluster is bootstrapped
 * @param members how many of the hosts have joined; 0 until the cluster is bootstrapped or restored
 * @param restoreFrom null unless a restore is due
 */
public record ClusterState(String clusterId, int members, @Nullable BackupLocation restoreFrom) {

  public static final String FILE = "state.json";
  public static final ClusterState NEW = new ClusterState("", 0, null);

  public String format() {
    Fields fields = new Fields().add("clusterId", clusterId).add("members", members);
    return JsonFiles.format(restoreFrom == null ? fields : fields.add("restoreFrom", restoreFrom.toFields()));
  }

  /** A missing file is an error, because the cluster would look new. */
  public static ClusterState read(Path directory) throws CommandException {
    Path file = directory.resolve(FILE);
    try {
      Map<String, RawJson> json = JsonFiles.read(file);
      return new ClusterState(JsonFiles.string(json.get("clusterId"), "clusterId"),
          JsonFiles.number(json.get("members"), "members"),
          json.containsKey("restoreFrom") ? BackupLocation.fromJson(json.get("restoreFrom")) : null);
    } catch (IllegalArgumentException _) {
      throw CommandException.usage("'" + file + "' is missing or damaged; copy it from the recovery kit.");
    }
  }
}
