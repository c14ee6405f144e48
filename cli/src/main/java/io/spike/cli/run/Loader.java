package io.spike.cli.run;

import io.spike.api.CacheWatchRequest;
import io.spike.cli.command.Console;
import io.spike.cli.command.ResultCode;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.login.Login;
import io.spike.client.AppRoleLogin;
import io.spike.client.Credentials;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Produces deliveries from the cluster, and keeps the offline copy in step with them. For one thread at a time. */
final class Loader implements AutoCloseable {

  /** Opens a client, with the credential that is current then. */
  @FunctionalInterface
  interface Connection {
    SpikeClient open() throws CommandException;
  }

  @FunctionalInterface
  interface Renderer {
    Delivery render(Snapshot snapshot) throws CommandException;
  }

  private static final int MAX_SAVE_ATTEMPTS = 3;

  private final Connection connection;
  private final Selection selection;
  private final Renderer renderer;
  private final @Nullable OfflineCopy offline;
  private final Console console;
  private volatile @Nullable SpikeClient client;
  private boolean isCopyOutdated;
  private Set<String> delivered = Set.of();
  private Set<String> reportedWarnings = Set.of();

  Loader(Connection connection, Selection selection, Renderer renderer, @Nullable OfflineCopy offline,
      Console console) {
    this.connection = connection;
    this.selection = selection;
    this.renderer = renderer;
    this.offline = offline;
    this.console = console;
  }

  SpikeClient client() throws CommandException {
    SpikeClient current = client;
    if (current == null) {
      current = connection.open();
      client = current;
    }
    return current;
  }

  /** The first delivery, which alone can come from the offline copy. */
  Delivery start() throws CommandException {
    for (int attempt = 1;; attempt++) {
      try {
        Snapshot snapshot = read();
        Delivery delivery = render(snapshot);
        // Without --watch, nothing else would save the copy.
        if (isCopyOutdated && attempt == MAX_SAVE_ATTEMPTS)
          console.notice("the offline copy was not saved, because the secrets kept changing");
        if (!isCopyOutdated || attempt == MAX_SAVE_ATTEMPTS)
          return delivery;
      } catch (LoadException e) {
        if (e.kind() == LoadException.Kind.OUTAGE)
          ResultCode.NEXUS_UNAVAILABLE.record(console);
        if (e.error().exitCode() == ExitCode.NOT_FOUND && selection.folders().isEmpty()
            && !selection.imports().isEmpty())
          console.hint("a folder's path must end with a slash");
        if (offline == null || e.kind() != LoadException.Kind.OUTAGE)
          throw e.error();
        return accept(renderer.render(offline.load(client(), e.error())), List.of());
      }
    }
  }

  Snapshot read() throws LoadException {
    try {
      return new SnapshotReader(loggedInClient(), selection, CacheWatchRequest.MAX_SECRETS).read(delivered);
    } catch (LoadException e) {
      if (offline != null && e.kind() == LoadException.Kind.DENIAL)
        offline.delete();
      else if (offline != null && !delivered.isEmpty())
        offline.deleteIfExpired();
      throw e;
    }
  }

  /** Logs in before the reads, so that a rejected login is not reported as a forbidden secret. */
  private SpikeClient loggedInClient() throws LoadException {
    try {
      SpikeClient current = client();
      if (current.credentials() instanceof Credentials.Token login) {
        var _ = login.source().token();
      }
      return current;
    } catch (SpikeException e) {
      // A wrong secret ID and a deleted role are invalid requests.
      boolean isRejected = e.kind() == SpikeException.Kind.INVALID && e.isNodeAnswer();
      throw new LoadException(isRejected ? LoadException.Kind.DENIAL : LoadException.kindOf(e), Login.errorOf(e));
    } catch (CommandException e) {
      throw new LoadException(e.exitCode() == ExitCode.DENIED ? LoadException.Kind.DENIAL : LoadException.Kind.OTHER,
          e);
    }
  }

  Delivery render(Snapshot snapshot) throws LoadException {
    try {
      Delivery delivery = renderer.render(snapshot);
      return accept(delivery, offline == null ? List.of() : save(offline, snapshot));
    } catch (CommandException e) {
      if (offline != null)
        offline.deleteUnlessEqual(snapshot);
      throw new LoadException(LoadException.Kind.OTHER, e);
    }
  }

  /** Returns a warning if there is no new copy. That does not keep the current values from the program. */
  private List<String> save(OfflineCopy copy, Snapshot snapshot) throws CommandException {
    isCopyOutdated = false;
    try {
      copy.save(snapshot, client());
      return List.of();
    } catch (SpikeException e) {
      // A secret has changed again. The old copy stays until the next read replaces it.
      isCopyOutdated = e.kind() == SpikeException.Kind.CONFLICT;
      if (isCopyOutdated)
        return List.of();
      if (LoadException.kindOf(e) == LoadException.Kind.DENIAL)
        copy.delete();
      else
        copy.deleteUnlessEqual(snapshot);
      return List.of("the offline copy was not saved: " + e.getMessage());
    } catch (IOException | GeneralSecurityException e) {
      // The cluster may just have shortened its lifetime.
      copy.delete();
      return List.of("the offline copy was not saved: " + e.getMessage());
    }
  }

  /** Prints the warnings that the previous delivery did not have. */
  private Delivery accept(Delivery delivery, List<String> moreWarnings) {
    Set<String> warnings = new LinkedHashSet<>(delivery.warnings());
    warnings.addAll(moreWarnings);
    warnings.stream().filter(warning -> !reportedWarnings.contains(warning)).forEach(console::notice);
    reportedWarnings = warnings;
    delivered = delivery.snapshot().values().keySet();
    return delivery;
  }

  /** Makes the next read find the token of a new {@code spike login}. */
  void forgetToken() {
    SpikeClient current = client;
    if (current != null && current.credentials() instanceof Credentials.Token)
      close();
  }

  @Override
  public void close() {
    SpikeClient current = client;
    client = null;
    if (current == null)
      return;
    current.close();
    // It would go on renewing its token.
    if (current.credentials() instanceof Credentials.Token login && login.source() instanceof AppRoleLogin appRole)
      appRole.close();
  }
}
