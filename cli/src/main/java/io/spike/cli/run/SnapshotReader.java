package io.spike.cli.run;

import io.spike.api.GetSecretAnswer;
import io.spike.api.GetSecretRequest;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.Position;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a {@link Selection} in one state of the log, with no permission other than {@code read}. */
final class SnapshotReader {

  private static final int MAX_PASSES = 10;
  /** Each further connection costs a TLS handshake, which a few reads do not repay. */
  private static final int READS_PER_CONNECTION = 16;
  private static final int MAX_CONNECTIONS = 4;

  /** @param values null for a secret that has left its folder */
  private record Read(String path, @Nullable Map<String, String> values, @Nullable Position position,
      @Nullable LoadException failure) {}

  /** @param listed what the listings said about each secret before it was read; null if the caller may not know */
  private record Pass(Snapshot snapshot, Map<String, ListNamesAnswer.@Nullable Summary> listed) {}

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
    Pass previous = null;
    for (int pass = 0; pass < MAX_PASSES; pass++) {
      Pass next = readOnce(delivered, previous);
      if (isAtOnePosition(next.snapshot)
          || (previous != null && previous.snapshot.values().equals(next.snapshot.values())))
        return next.snapshot;
      previous = next;
    }
    throw new LoadException(LoadException.Kind.OTHER,
        new CommandException(ExitCode.CONFLICT, "The secrets kept changing while they were read; try again."));
  }

  private static boolean isAtOnePosition(Snapshot snapshot) {
    return Stream.concat(snapshot.positions().values().stream(), snapshot.folders().values().stream()).distinct()
        .count() <= 1;
  }

  private Pass readOnce(Set<String> delivered, @Nullable Pass previous) throws LoadException {
    Pass pass = new Pass(new Snapshot(new TreeMap<>(), new HashMap<>(), new HashMap<>()), new TreeMap<>());
    for (String folder : selection.folders()) {
      list(folder, pass);
    }
    Set<String> paths = new LinkedHashSet<>(namedSecrets);
    paths.addAll(pass.listed.keySet());
    paths.addAll(delivered);
    Function<String, Read> reader = path -> previous != null && isUnchanged(path, previous, pass)
        ? new Read(path, previous.snapshot.values().get(path), previous.snapshot.positions().get(path), null)
        : read(path, pass.listed.containsKey(path));
    int connections = Math.min(paths.size() / READS_PER_CONNECTION, MAX_CONNECTIONS);
    // Ending the stream at the first failure keeps an outage from costing one timeout for each secret.
    Optional<LoadException> failure = (connections > 1
        ? paths.stream().gather(Gatherers.mapConcurrent(connections, reader))
        : paths.stream().map(reader)).flatMap(read -> Stream.ofNullable(add(read, pass.snapshot))).findFirst();
    if (failure.isPresent())
      throw failure.get();
    for (String folder : selection.folders()) {
      if (pass.snapshot.values().keySet().stream().noneMatch(path -> path.startsWith(folder)))
        throw new LoadException(LoadException.Kind.DENIAL, new CommandException(ExitCode.NOT_FOUND,
            "No secrets that you may list were found under " + folder + "."));
    }
    return pass;
  }

  /** Whether the listings before and after its read show the same version. */
  private static boolean isUnchanged(String path, Pass before, Pass after) {
    ListNamesAnswer.Summary summary = after.listed.get(path);
    return summary != null && summary.equals(before.listed.get(path)) && before.snapshot.values().containsKey(path);
  }

  /** Returns the read's failure, if it has one. */
  private static @Nullable LoadException add(Read read, Snapshot snapshot) {
    if (read.values != null)
      snapshot.values().put(read.path, read.values);
    if (read.position != null)
      snapshot.positions().put(read.path, read.position);
    return read.failure;
  }

  private void list(String folder, Pass pass) throws LoadException {
    try {
      for (ListNamesRequest request = new ListNamesRequest(folder, true, "", false, "", 0, /* withSummary= */ true);;) {
        Positioned<ListNamesAnswer> page = client.callWithPosition(SecretEndpoints.SECRET_NAMES, request);
        if (page.position() != null)
          pass.snapshot.folders().putIfAbsent(folder, page.position());
        page.response().names().forEach(name -> pass.listed.put(name.path(), name.summary()));
        if (pass.listed.size() > maxSecrets)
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

  private Read read(String path, boolean isListed) {
    Positioned<GetSecretAnswer> answer;
    try {
      answer = client.callWithPosition(SecretEndpoints.GET_SECRET, new GetSecretRequest(path, 0));
    } catch (SpikeException e) {
      return new Read(path, null, null, toFailure(e, path, isListed));
    }
    try (SecretValues values = answer.response().data()) {
      if (values == null && namedSecrets.contains(path))
        return new Read(path, null, null, new LoadException(LoadException.Kind.DENIAL,
            new CommandException(ExitCode.NOT_FOUND, "Secret has no data: " + path + ".")));
      Map<String, String> byKey = values == null ? Map.of() : values.toMap();
      if (!selection.importsAllOf(path))
        byKey.keySet().removeIf(key -> !namedKeys.contains(new KeyReference(path, key)));
      return new Read(path, byKey, answer.position(), null);
    }
  }

  /** Null for a secret that was deleted from a folder. */
  private @Nullable LoadException toFailure(SpikeException e, String path, boolean isListed) {
    CommandException error = SecretsByPath.errorForPath(e, path);
    if (namedSecrets.contains(path) || LoadException.kindOf(e) != LoadException.Kind.DENIAL)
      return new LoadException(e, error);
    if (e.kind() == SpikeException.Kind.NOT_FOUND)
      return null;
    return new LoadException(e, new CommandException(error.exitCode(), error.getMessage() + (isListed
        ? " (A folder is delivered whole: repair or delete that secret, or name the others.)"
        : " (To continue without that secret, restart this command.)")));
  }
}
