package io.spike.cli.importing;

import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Makes an import's changes to the configuration as {@code spike config apply} does, but one at a time. Not thread-safe. */
final class ConfigWrites {
  private final Cluster cluster;
  private final boolean isEnabled;
  private final Configuration desired = new Configuration();
  private final List<String> pending = new ArrayList<>();

  /** @param isEnabled false to only validate the changes */
  ConfigWrites(Cluster cluster, boolean isEnabled) {
    this.cluster = cluster;
    this.isEnabled = isEnabled;
  }

  boolean isEnabled() {
    return isEnabled;
  }

  /** The objects that the import created or found in place. */
  Configuration desired() {
    return desired;
  }

  /** The objects that were not written because writes are disabled. */
  List<String> pending() {
    return pending;
  }

  static ConfigObject object(ObjectKind kind, Values values) throws CommandException {
    return ConfigObject.of(kind, values, "the " + kind.name().toLowerCase(Locale.ROOT));
  }

  void keep(ObjectKind kind, Values values) throws CommandException {
    desired.add(object(kind, values));
  }

  /** @param stored null to create it */
  void put(ObjectKind kind, @Nullable StoredObject stored, Values values) throws CommandException {
    ConfigObject object = object(kind, values);
    Values before = stored == null ? Values.NONE : kind.normalize(stored.values());
    run(kind.prepareWrite(cluster,
        new ObjectChange(stored == null ? ObjectChange.Action.CREATE : ObjectChange.Action.UPDATE, object,
            before, kind.normalize(kind.complete(object.values(), before)), stored == null ? 0 : stored.version())));
  }

  void remove(ObjectKind kind, StoredObject stored) throws CommandException {
    run(kind.prepareRemoval(cluster, ObjectChange.removal(kind, stored)));
  }

  private void run(Step step) throws CommandException {
    if (step.has(Step.Impact.LOGOUT))
      throw new CommandException(ExitCode.CONFLICT, "it would end your own login");
    if (isEnabled)
      step.write().run();
    else
      pending.add(step.change().object().title());
  }
}
