package io.spike.nexus.move;

import io.spike.api.AsOf;
import io.spike.api.Position;
import io.spike.api.TenantRestoreAnswer.Becomes;
import io.spike.api.TenantRestoreAnswer.Change;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.secret.ManagedKeyWarnings;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.RestorePlanner;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Restores secrets to the state that readers saw at an earlier time by appending new entries; history is unchanged.
 * Each secret is restored separately, so repeating the request resumes an interrupted restore. Thread-safe.
 */
public final class TenantRestore {

  /** Secrets scanned per page, so that a page stays quick even if few differ. */
  private static final int MAX_SCANNED = 20_000;
  private static final int MAX_CHANGES = 500;
  /** No further secret is started once this little of the call's time is left. */
  private static final Duration DEADLINE_MARGIN = Duration.ofSeconds(4);

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final InstantSource clock;
  private final MetadataReader metadata;
  private final ManagedKeyWarnings managedKeyWarnings;

  public TenantRestore(EventStore store, LogReader reader, LogWriter writer, MetadataReader metadata,
      ManagedKeyWarnings managedKeyWarnings, InstantSource clock) {
    this.managedKeyWarnings = managedKeyWarnings;
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
    this.metadata = metadata;
  }

  /**
   * A restore request.
   *
   * @param path a secret's path, or a prefix ending with a slash; within one tenant or outside all
   * @param to the point in time to restore
   * @param concurrencyBaseline secrets changed after this position are left alone; empty for now
   * @param after the last path of the previous page; empty for the first page
   */
  public record Request(String path, AsOf to, Optional<Position> concurrencyBaseline, String after, boolean dryRun) {

    private boolean isFolder() {
      return path.endsWith("/");
    }
  }

  /** A page of the secrets that differ, in order. {@code nextPath} is the cursor for the next page; empty for the last. */
  public record Page(LogPosition to, LogPosition concurrencyBaseline, List<Change> changes, String nextPath,
      List<String> warnings) {}

  /** Restores a page of secrets, or previews the changes. */
  public Result<Page> restore(Call call, Request request) throws Exception {
    reader.catchUp(call.deadline());
    LogState view = store.state();
    call.permissions().authorize(view);
    int tenant = store.tenants().number(TenantPath.parse(representativePath(request.path)).tenant())
        .orElseThrow(Tenants::notFound);
    Tenant record = view.tenants().get(tenant);
    if (record != null) {
      TenantClosedException.requireKeys(record.state());
    }
    PointInTimeView target = reader.asOf(view, request.to);
    PointInTimeView concurrencyBaseline = request.concurrencyBaseline.isEmpty()
        ? store.history().asOf(view.sequence())
        : reader.asOf(view, request.concurrencyBaseline.get());
    RestoreRun run = new RestoreRun(call, tenant, target, request.to, concurrencyBaseline, request.dryRun);
    List<Change> changes = new ArrayList<>();
    String last = request.after;
    int scanned = 0;
    // Process at least one, so that the cursor always advances.
    while (scanned == 0 || changes.size() + run.warnings.size() < MAX_CHANGES && scanned < MAX_SCANNED
        && clock.instant().isBefore(call.deadline().minus(DEADLINE_MARGIN))) {
      Optional<String> next = nextPath(view, request, last);
      if (next.isEmpty()) {
        last = "";
        break;
      }
      last = next.get();
      scanned++;
      run.restoreSecret(request.path, last).ifPresent(changes::add);
    }
    Await.on(store.log().await(run.lastSequence), call.deadline());
    long epoch = view.position().clusterEpoch();
    return new Result<>(
        new Page(new LogPosition(epoch, target.sequence()), new LogPosition(epoch, concurrencyBaseline.sequence()),
            changes, last, run.warnings),
        store.state().position());
  }

  /** A representative secret path for authorizing a restore of {@code path}. */
  public static String representativePath(String path) {
    return path.endsWith("/") ? path + "-" : path;
  }

  private Optional<String> nextPath(LogState view, Request request, String last) {
    if (request.isFolder()) {
      return store.secrets().firstPath(request.path, last.isEmpty() ? request.path : last + "\0", view);
    }
    return last.isEmpty()
        ? store.secrets().firstPath(request.path, request.path, view).filter(request.path::equals)
        : Optional.empty();
  }

  /** One restore request; not thread-safe. */
  private final class RestoreRun {

    private final Call call;
    private final int tenant;
    private final PointInTimeView target;
    private final PointInTimeView concurrencyBaseline;
    private final boolean dryRun;
    private final String reason;
    private final MetadataReader.Snapshot targetMetadata;
    private final List<String> warnings = new ArrayList<>();
    private long lastSequence;

    RestoreRun(Call call, int tenant, PointInTimeView target, AsOf to, PointInTimeView concurrencyBaseline,
        boolean dryRun) {
      this.call = call;
      this.tenant = tenant;
      this.target = target;
      this.concurrencyBaseline = concurrencyBaseline;
      this.dryRun = dryRun;
      this.reason = "as of " + store.state().position().clusterEpoch() + "." + target.sequence();
      this.targetMetadata = metadata.asOf(target, to);
    }

    /** The change to the secret at a full path; empty if readers already see the earlier state. */
    Optional<Change> restoreSecret(String requestedPath, String fullPath) throws Exception {
      String path = TenantPath.parse(fullPath).path();
      SecretState state = metadata.latest().secret(tenant, path);
      SecretState earlier = targetMetadata.secret(tenant, path);
      RestorePlanner.Difference difference = new RestorePlanner(store, metadata, requestedPath, warnings::add)
          .plan(tenant, fullPath, state, target, earlier, earlier.hasReadableNewest()).orElse(null);
      if (difference == null) {
        return Optional.empty();
      }
      if (difference.target().isPresent() && !earlier.hasReadableNewest() && difference.becomes() != Becomes.CONFLICT) {
        return deleteNewerVersions(fullPath, state, difference);
      }
      if (!difference.isRestorable()) {
        return Optional.of(new Change(fullPath, number(difference.current()), number(difference.target()),
            difference.becomes(), 0, difference.reason()));
      }
      Optional<Change> change = Optional.of(replace(fullPath, state, difference.current(), difference.target()));
      change.filter(each -> each.becomes() != Becomes.CONFLICT)
          .map(_ -> managedKeyWarnings.ofReplacement(call, fullPath, state, difference.current(), difference.target()))
          .filter(warning -> !warning.isEmpty()).ifPresent(warning -> warnings.add(fullPath + ": " + warning));
      return change;
    }

    /** The newest version was deleted then, so writing the older one would publish values that readers did not get. */
    private Optional<Change> deleteNewerVersions(String fullPath, SecretState state,
        RestorePlanner.Difference difference) throws Exception {
      Secret stored = Objects.requireNonNull(state.stored());
      long older = number(difference.target());
      if (stored.live(older).isEmpty()) {
        warnings.add(fullPath + ": its newest version was deleted at that time, so version " + older
            + ", which only Go SPIKE's clients got, is not restored");
      }
      if (stored.current() <= older) {
        return Optional.empty();
      }
      return Optional.of(apply(fullPath, stored, difference.current(), Optional.empty(),
          delete(TenantPath.parse(fullPath).path(), stored, older)));
    }

    private Change replace(String fullPath, SecretState state, Optional<Secret.Version> currentVersion,
        Optional<Secret.Version> targetVersion) throws Exception {
      String path = TenantPath.parse(fullPath).path();
      Secret stored = Objects.requireNonNull(state.stored());
      if (targetVersion.isEmpty()) {
        return apply(fullPath, stored, currentVersion, targetVersion, delete(path, stored, 0));
      }
      Optional<byte[]> value = SecretValueAccess.of(store).value(targetVersion.get());
      try {
        return value.isEmpty()
            ? conflict(fullPath, currentVersion, targetVersion)
            : apply(fullPath, stored, currentVersion, targetVersion, Mutation.withReason(reason, path,
                state.writeCommand(OptionalLong.of(stored.current()), stored.maxVersions()), value.get()));
      } finally {
        value.ifPresent(Crypto::wipe);
      }
    }

    /** Deletes all live versions above {@code floor}. */
    private Mutation delete(String path, Secret stored, long floor) {
      List<Long> live = stored.versions().stream().filter(Secret.Version::live).map(Secret.Version::number)
          .filter(number -> number > floor).toList();
      return Mutation.withReason(reason, path,
          new SecretCommand.IfCurrent(stored.current(), new SecretCommand.DeleteVersions(live)));
    }

    private Change apply(String fullPath, Secret stored, Optional<Secret.Version> currentVersion,
        Optional<Secret.Version> targetVersion,
        Mutation mutation)
        throws Exception {
      Becomes action = targetVersion.isEmpty() ? Becomes.DELETE : Becomes.WRITE;
      if (concurrencyBaseline.version(tenant, mutation.path(), 0).map(Secret.Version::number).orElse(0L) != stored
          .current()) {
        return conflict(fullPath, currentVersion, targetVersion);
      }
      if (dryRun) {
        return new Change(fullPath, number(currentVersion), number(targetVersion), action, 0, "");
      }
      try {
        Result<Long> version = writer.write(call, call.requestId() + "/" + fullPath, tenant, List.of(mutation));
        lastSequence = version.position().sequence();
        return new Change(fullPath, number(currentVersion), number(targetVersion), action, version.value(), "");
      } catch (RefusedException e) {
        if (e.refusal() instanceof Refusal.VersionConflict) {
          return conflict(fullPath, currentVersion, targetVersion);
        }
        throw e;
      }
    }

    private static Change conflict(String fullPath, Optional<Secret.Version> currentVersion,
        Optional<Secret.Version> targetVersion) {
      return new Change(fullPath, number(currentVersion), number(targetVersion), Becomes.CONFLICT, 0,
          "it was modified concurrently");
    }

    private static long number(Optional<Secret.Version> version) {
      return version.map(Secret.Version::number).orElse(0L);
    }
  }
}
