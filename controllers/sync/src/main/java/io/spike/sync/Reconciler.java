package io.spike.sync;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.spike.api.ReadTypedResponse;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretInfo;
import io.spike.api.secret.SecretLocation;
import io.spike.client.SpikeException;
import io.spike.sync.SyncException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes one Kubernetes Secret (the copy) match the SPIKE secret that is its source. It reads the Secret before the
 * source and writes with a precondition, so even a replica that has lost leadership cannot overwrite a newer copy.
 * Different Secrets can be reconciled concurrently.
 */
final class Reconciler {

  /** How long an invalid source is not read again, unless it changes. An admission policy that rejected it may change too. */
  private static final Duration REJECTION_LIFETIME = Duration.ofHours(1);

  /** A copy whose data was known to match its source. */
  private record VerifiedCopy(Revision revision, String fingerprint, String resourceVersion) {}

  private record Rejection(Revision revision, SyncException cause, Instant until) {}

  private final SourceReader sources;
  private final SecretCopies copies;
  private final CopyFormat format;
  private final @Nullable Rollouts rollouts;
  private final ProblemReporter problems;
  private final Takeovers takeovers;
  private final OtherInstallations others;
  private final Fingerprints fingerprints = new Fingerprints();
  private final Map<SecretRef, VerifiedCopy> verifiedCopies = new ConcurrentHashMap<>();
  private final Map<SecretRef, Rejection> rejections = new ConcurrentHashMap<>();

  /**
   * @param rollouts null to restart no workloads
   * @param takeoverDelay see {@link Takeovers}
   */
  Reconciler(SourceReader sources, SecretCopies copies, CopyFormat format, @Nullable Rollouts rollouts,
      ProblemReporter problems, Duration takeoverDelay) {
    this.takeovers = new Takeovers(copies, format, problems, takeoverDelay);
    this.others = new OtherInstallations(copies, format, takeoverDelay);
    this.sources = sources;
    this.copies = copies;
    this.format = format;
    this.rollouts = rollouts;
    this.problems = problems;
  }

  /** Whether the last reconciliation succeeded and copied this revision. */
  boolean isCurrent(SecretRef target, Revision revision) {
    VerifiedCopy copy = verifiedCopies.get(target);
    return copy != null && copy.revision.equals(revision) && !problems.hasProblem(target);
  }

  /** The resource version of the last verified copy; null if there is none. */
  @Nullable
  String resourceVersion(SecretRef target) {
    VerifiedCopy copy = verifiedCopies.get(target);
    return copy == null ? null : copy.resourceVersion;
  }

  /** Drops what is known about a Secret whose namespace is no longer bound. */
  void forget(SecretRef target) {
    verifiedCopies.remove(target);
    rejections.remove(target);
    takeovers.forget(target);
    problems.clear(target);
  }

  WorkQueue.Result reconcile(SecretRef target, NamespaceBindings bindings) {
    Attempt attempt = new Attempt(target, bindings);
    try {
      attempt.run();
      problems.clear(target);
    } catch (RuntimeException e) {
      attempt.retry = true;
      // Losing a race with another writer is normal, and so is an interrupt at the end of leadership.
      if (!(e instanceof KubernetesClientException failure && failure.getCode() == 409)
          && !Thread.currentThread().isInterrupted()) {
        problems.report(target, e);
      }
    }
    return new WorkQueue.Result(attempt.retry,
        attempt.recheckAt == null ? null : Duration.between(Instant.now(), attempt.recheckAt));
  }

  private final class Attempt {

    private final SecretRef target;
    private final NamespaceBindings bindings;
    private final Instant now = Instant.now();
    /** The Secret as last read or written, if the controller owns it. */
    private @Nullable Secret copy;
    private boolean nameTaken;
    private boolean retry;
    /** When a source's validity next changes, or the next step of a takeover is due. */
    private @Nullable Instant recheckAt;

    Attempt(SecretRef target, NamespaceBindings bindings) {
      this.target = target;
      this.bindings = bindings;
    }

    void run() {
      Secret existing = copies.get(target);
      if (existing != null && CopyFormat.isMarker(existing) && target.name().equals(format.markerName())) {
        refuseClaim(existing);
        return;
      }
      if (existing != null && format.isOwned(existing)) {
        // Before any request to the store, so that a sealed store does not lose its copies.
        copy = refuseClaim(existing);
      } else if (existing != null && mayTakeOver(existing)) {
        copy = takeovers.takeOver(target, existing, this::recheckNoLaterThan);
      } else {
        nameTaken = existing != null;
        takeovers.forget(target);
      }
      try {
        sync();
      } finally {
        // A restart that an earlier attempt or leader left pending does not depend on the store.
        restartConsumers();
      }
    }

    private Secret refuseClaim(Secret own) {
      return sources.isRehearsal() ? own : takeovers.refuseClaim(target, own);
    }

    /** Whether another installation has copied this Secret from a path that is bound here, and not from another store. */
    private boolean mayTakeOver(Secret foreign) {
      String path = CopyFormat.revision(foreign).path();
      if (CopyFormat.owner(foreign).isEmpty() || !bindings.sourcePaths(target).contains(path)) {
        return false;
      }
      try {
        Source source = describe(path);
        String store = CopyFormat.store(foreign);
        // A copy that names no store may be another store's, so it is never taken over only to be deleted.
        return store.isEmpty()
            ? source != null && source.isLive() && source.secret().attributes().isValid(now)
            : source != null && store.equals(source.store());
      } catch (SpikeException e) {
        if (e.kind() == SpikeException.Kind.NOT_FOUND) {
          return false;
        }
        throw e;
      }
    }

    private void recheckNoLaterThan(Instant time) {
      recheckAt = recheckAt == null || time.isBefore(recheckAt) ? time : recheckAt;
    }

    private void sync() {
      List<String> paths = bindings.sourcePaths(target);
      String copiedPath = findCopiedPath(paths);
      if (copy != null && copiedPath == null) {
        SecretLocation origin = findEarlierBinding(copy).orElseThrow(() -> new SyncException(Reason.SOURCE_MISSING,
            "the Secret has this controller's labels, but names no source of its own, so it is kept and not updated;"
                + " remove the labels, or delete the Secret"));
        if (!origin.tenant().equals(bindings.tenant(target))) {
          // The namespace is no longer entitled to this value.
          requireServingStore(paths.getFirst());
          delete();
        }
      }
      boolean copiedSourceGone = false;
      for (String path : paths) {
        Source source;
        try {
          source = findValidSource(path, path.equals(copiedPath));
        } catch (SpikeException e) {
          boolean missing = e.kind() == SpikeException.Kind.NOT_FOUND;
          if (missing && path.equals(copiedPath)) {
            throw new SyncException(Reason.SOURCE_MISSING,
                "SPIKE has no record of " + path + ", so the Secret is kept; restore the secret, or delete the Secret");
          }
          // The policy may cover the namespace's secrets but not the global ones.
          boolean optional = path.equals(paths.getLast()) && !path.equals(copiedPath);
          if (missing || (optional && e.kind() == SpikeException.Kind.DENIED)) {
            continue;
          }
          throw e;
        }
        if (source != null) {
          try {
            write(source);
          } catch (SyncException | KubernetesClientException e) {
            // A replacement that cannot be written must not keep the copy of a deleted or expired secret alive.
            if (copiedSourceGone || (copiedPath != null && !path.equals(copiedPath) && isGone(copiedPath))) {
              delete();
            }
            throw e;
          }
          return;
        }
        copiedSourceGone |= path.equals(copiedPath);
      }
      if (copy != null && copiedPath == null) {
        // The cluster name may be mistyped.
        throw new SyncException(Reason.SOURCE_MISSING, "the Secret was copied under another cluster name, and "
            + paths.getFirst() + " cannot replace it, so it is kept; correct sync.cluster, write that secret, or delete"
            + " the Secret");
      }
      // If there is a copy, the loop has confirmed that its origin is gone.
      delete();
      rejections.remove(target);
    }

    /** The path that the copy came from, which is one of {@code paths}; null if there is no such copy. */
    private @Nullable String findCopiedPath(List<String> paths) {
      if (copy == null) {
        return null;
      }
      String path = CopyFormat.revision(copy).path();
      if (paths.contains(path)) {
        return path;
      }
      VerifiedCopy lastVerified = verifiedCopies.get(target);
      if (lastVerified != null && paths.contains(lastVerified.revision.path())) {
        // Someone has edited the annotation.
        return lastVerified.revision.path();
      }
      return null;
    }

    /** The source, if this very Secret was copied while its namespace had another tenant or cluster name. */
    private Optional<SecretLocation> findEarlierBinding(Secret secret) {
      return SecretLocation.parse(CopyFormat.revision(secret).path())
          .filter(from -> from.name().equals(target.name())
              && (from.isGlobal() || from.namespace().equals(target.namespace())))
          .filter(from -> !from.tenant().equals(bindings.tenant(target)) || !from.cluster().equals(bindings.cluster()));
    }

    /** Throws in an outage, when no replacement could be written, and in a rehearsal. */
    private void requireServingStore(String path) {
      try {
        sources.describe(path);
      } catch (SpikeException e) {
        if (e.kind() == SpikeException.Kind.UNAVAILABLE || e.kind() == SpikeException.Kind.NOT_READY) {
          throw e;
        }
      }
    }

    /** False unless the store confirms it. */
    private boolean isGone(String copiedPath) {
      try {
        return findValidSource(copiedPath, true) == null;
      } catch (SpikeException | SyncException _) {
        return false;
      }
    }

    private void delete() {
      if (copy != null) {
        copies.delete(copy);
        others.leaveMarkerIfLast(copy);
        copy = null;
      }
      verifiedCopies.remove(target);
    }

    /**
     * Null if this namespace must not know of the secret. Whoever labels a namespace can name any tenant, so such a
     * namespace learns of a global secret only if the secret lists it, or has listed it.
     */
    private @Nullable Source describe(String path) {
      if (!bindings.needsConsent(target, path)) {
        return sources.describe(path);
      }
      try {
        Source source = sources.describe(path);
        // A real copy is evidence that the namespace once was listed. A forged one must not reveal the secret.
        return !source.isLive() || isListedIn(source) || (copy != null && CopyFormat.isCopyOf(copy, source.secret()))
            ? source
            : null;
      } catch (SpikeException e) {
        if (e.kind() == SpikeException.Kind.NOT_FOUND) {
          return null;
        }
        throw e;
      }
    }

    private boolean isListedIn(Source source) {
      return CopyFormat.listedNamespaces(source.secret()).contains(target.namespace());
    }

    /** The local clock decides when to look, but only the store's clock can justify removing a copy. */
    private @Nullable Source findValidSource(String path, boolean isCopiedPath) {
      Source source = describe(path);
      if (source == null && isCopiedPath) {
        throw new SyncException(Reason.SOURCE_MISSING,
            "no global secret of this name lists the namespace in its annotation "
                + CopyFormat.NAMESPACES + ", so the Secret is no longer updated; list it there, or delete the Secret");
      }
      if (source == null || !source.isLive()) {
        return null;
      }
      if (bindings.needsConsent(target, path) && !isListedIn(source)) {
        if (copy != null && CopyFormat.revision(copy).isLaterThan(source.secret())) {
          throw new SyncException(Reason.SOURCE_OLDER, "the Secret has a later state of " + path
              + " than SPIKE, as after a restore, so it is kept; list the namespace in " + CopyFormat.NAMESPACES
              + " again, or delete the Secret");
        }
        return null;
      }
      SecretAttributes attributes = source.secret().attributes();
      Stream.of(attributes.notBefore(), attributes.expirationDate(), source.secret().expiryTime())
          .filter(Objects::nonNull).filter(now::isBefore).forEach(this::recheckNoLaterThan);
      if (attributes.isValid(now)) {
        return source;
      }
      if (!isCopiedPath || sources.isOutsideValidityPeriod(path)) {
        return null;
      }
      retry = true;
      return source;
    }

    /**
     * Keeps a password that was replaced from being rolled out again. It depends only on the store and the copy, so a new
     * leader decides the same.
     */
    private void requireNoStepBack(Source source) {
      String path = source.secret().path();
      if (source.isRetired()) {
        throw new SyncException(Reason.SOURCE_OLDER, "version " + source.newestVersion() + " of " + path
            + " is deleted, so the Secret is left as it is, and is deleted when the upgrade is finalized; write a new"
            + " version, or run 'spike secret rollback' or 'spike secret delete --all'");
      }
      Revision copied = copy == null ? null : CopyFormat.revision(copy);
      if (copied != null && copied.hasNewerVersion(source.revision())) {
        throw new SyncException(Reason.SOURCE_OLDER, "the Secret has a later version of " + path
            + " than SPIKE, as after a restore, so it is kept; write a new version, or delete the Secret to get the older one");
      }
    }

    private void write(Source described) {
      SecretInfo source = described.secret();
      if (nameTaken) {
        throw new SyncException(Reason.NAME_CONFLICT,
            "the Secret exists, and is not owned by this controller or copied from its store; delete it, or rename "
                + source.path());
      }
      requireNoStepBack(described);
      if (copy == null && sources.isRestored()) {
        others.requireStopped(target, bindings, described.store(), this::recheckNoLaterThan);
      }
      Revision revision = Revision.of(source);
      Rejection rejection = rejections.get(target);
      if (rejection != null && rejection.revision.equals(revision) && now.isBefore(rejection.until)) {
        throw rejection.cause;
      }
      try {
        storeCopy(source, described.store());
        rejections.remove(target);
      } catch (SyncException e) {
        throw reject(revision, e);
      } catch (KubernetesClientException e) {
        throw e.getCode() == 422 || e.getCode() == 413
            ? reject(revision, CopyFormat.invalidSourceError(source, Errors.describe(e)))
            : e;
      }
    }

    private SyncException reject(Revision revision, SyncException cause) {
      rejections.put(target, new Rejection(revision, cause, now.plus(REJECTION_LIFETIME)));
      return cause;
    }

    private void storeCopy(SecretInfo source, String store) {
      if (copy != null && hasDataOf(copy, Revision.of(source))) {
        storeCopy(source, store, copy.getData());
        return;
      }
      try (ReadTypedResponse current = sources.read(source.path())) {
        if (current == null || !Revision.of(current.secret()).equals(Revision.of(source))) {
          // The clocks differ, or the source has just changed.
          retry = true;
          // What was decided about the described secret also holds for a later version with the same attributes.
          if (current == null || current.secret().version() < source.version()
              || !current.secret().attributes().equals(source.attributes())) {
            return;
          }
        }
        storeCopy(current.secret(), store, CopyFormat.toSecretData(current.secret(), current.data()));
      }
    }

    private boolean hasDataOf(Secret secret, Revision revision) {
      VerifiedCopy lastVerified = verifiedCopies.get(target);
      return (lastVerified != null && lastVerified.revision.equals(revision))
          ? lastVerified.fingerprint.equals(fingerprints.of(secret.getData()))
          : CopyFormat.revision(secret).equals(revision) && CopyFormat.hasOriginalData(secret);
    }

    private void storeCopy(SecretInfo source, String store, Map<String, String> data) {
      Secret desired = format.buildCopy(target, source, store, data, copy);
      String fingerprint = fingerprints.of(data);
      VerifiedCopy lastVerified = verifiedCopies.get(target);
      boolean changed = copy == null
          ? lastVerified == null || !lastVerified.fingerprint.equals(fingerprint)
          : !copy.getData().equals(data);
      if (changed && rollouts != null) {
        // Stored together with the data, so that the restart survives a crash.
        desired.getMetadata().getAnnotations().put(CopyFormat.RESTART_PENDING, now.toString());
      }
      copy = copies.apply(copy, desired);
      verifiedCopies.put(target,
          new VerifiedCopy(Revision.of(source), fingerprint, copy.getMetadata().getResourceVersion()));
    }

    private void restartConsumers() {
      if (copy == null || rollouts == null || sources.isRehearsal()) {
        return;
      }
      String change = copy.getMetadata().getAnnotations().remove(CopyFormat.RESTART_PENDING);
      if (change != null) {
        rollouts.restartConsumers(target, change);
        String before = copy.getMetadata().getResourceVersion();
        String after = copies.update(copy).getMetadata().getResourceVersion();
        verifiedCopies.computeIfPresent(target,
            (_, lastVerified) -> lastVerified.resourceVersion.equals(before)
                ? new VerifiedCopy(lastVerified.revision, lastVerified.fingerprint, after)
                : lastVerified);
      }
    }
  }
}
