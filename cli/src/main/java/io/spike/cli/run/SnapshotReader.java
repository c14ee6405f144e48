package io.spike.cli.run;

import io.spike.api.GetSecretAnswer;
import io.spike.api.GetSecretRequest;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.SecretValues;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.secret.SecretsByPath;
import io.spike.client.Positioned;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a {@link Selection} in one state of the log, with no permission other than {@code read}. */
final class SnapshotReader {

  private static final int MAX_PASSES = 10;

  private final SpikeClient client;
  private final Selection selection;
  private final int maxSecrets;
  private final Set<String> namedSecrets;
  private final Set<KeyReference> namedKeys;

  SnapshotReader(SpikeClient client, Selection selection, int maxSecrets) {
    this.client = client;
    this.selection = selection;
    this.maxSecrets = maxSecrets;
    this.namedSecrets = selection.namedSecrets();
    this.namedKeys = selection.namedKeys();
  }

  /**
   * If the log has grown during a pass, the next one must find the same values. They were then all current between the two.
   *
   * @param delivered the secrets of the previous snapshot. A listing omits a secret that is now forbidden, which must not
   *     pass for its deletion
   */
  Snapshot read(Set<String> delivered) throws LoadException {
    Snapshot previous = null;
    for (int pass = 0; pass < MAX_PASSES; pass++) {
      Snapshot next = readOnce(delivered);
      if (isAtOnePosition(next) || (previous != null && previous.values().equals(next.values())))
        return next;
      previous = next;
    }
    throw new LoadException(LoadException.Kind.OTHER,
        new CommandException(ExitCode.CONFLICT, "The secrets kept changing while they were read; try again."));
  }

  private static boolean isAtOnePosition(Snapshot snapshot) {
    return Stream.concat(snapshot.positions().values().stream(), snapshot.folders().values().stream()).distinct()
        .count() <= 1;
  }

  private Snapshot readOnce(Set<String> delivered) throws LoadException {
    Snapshot snapshot = new Snapshot(new TreeMap<>(), new HashMap<>(), new HashMap<>());
    Set<String> paths = new LinkedHashSet<>(namedSecrets);
    for (String folder : selection.folders()) {
      list(folder, paths, snapshot);
    }
    for (String path : paths) {
      read(path, true, snapshot);
    }
    for (String path : delivered) {
      if (!paths.contains(path))
        read(path, false, snapshot);
    }
    for (String folder : selection.folders()) {
      if (snapshot.values().keySet().stream().noneMatch(path -> path.startsWith(folder)))
        throw new LoadException(LoadException.Kind.DENIAL, new CommandException(ExitCode.NOT_FOUND,
            "No secrets that you may list were found under " + folder + "."));
    }
    return snapshot;
  }

  private void list(String folder, Set<String> paths, Snapshot snapshot) throws LoadException {
    try {
      for (ListNamesRequest request = ListNamesRequest.below(folder, true);;) {
        Positioned<ListNamesAnswer> page = client.callWithPosition(SecretEndpoints.SECRET_NAMES, request);
        if (page.position() != null)
          snapshot.folders().putIfAbsent(folder, page.position());
        page.response().names().forEach(name -> paths.add(name.path()));
        if (paths.size() > maxSecrets)
          throw new LoadException(LoadException.Kind.OTHER, CommandException
              .usage("with " + folder + ", there are more than " + maxSecrets + " secrets; name a smaller folder."));
        if (page.response().next().isEmpty())
          return;
        request = request.next(page.response());
      }
    } catch (SpikeException e) {
      throw new LoadException(e, SecretsByPath.errorForPath(e, folder));
    }
  }

  private void read(String path, boolean isListed, Snapshot snapshot) throws LoadException {
    Positioned<GetSecretAnswer> answer;
    try {
      answer = client.callWithPosition(SecretEndpoints.GET_SECRET, new GetSecretRequest(path, 0));
    } catch (SpikeException e) {
      CommandException error = SecretsByPath.errorForPath(e, path);
      if (namedSecrets.contains(path) || LoadException.kindOf(e) != LoadException.Kind.DENIAL)
        throw new LoadException(e, error);
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return;
      throw new LoadException(e, new CommandException(error.exitCode(), error.getMessage() + (isListed
          ? " (A folder is delivered whole: repair or delete that secret, or name the others.)"
          : " (To continue without that secret, restart this command.)")));
    }
    try (SecretValues values = answer.response().data()) {
      if (values == null && namedSecrets.contains(path))
        throw new LoadException(LoadException.Kind.DENIAL,
            new CommandException(ExitCode.NOT_FOUND, "Secret has no data: " + path + "."));
      Map<String, String> byKey = values == null ? Map.of() : values.toMap();
      if (!selection.importsAllOf(path))
        byKey.keySet().removeIf(key -> !namedKeys.contains(new KeyReference(path, key)));
      snapshot.values().put(path, byKey);
    }
    if (answer.position() != null)
      snapshot.positions().put(path, answer.position());
  }
}
