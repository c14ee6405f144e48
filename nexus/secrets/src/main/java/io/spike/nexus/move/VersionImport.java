package io.spike.nexus.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Limits;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.ImportedVersion;
import io.spike.nexus.secret.SecretImport;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.RecordKind;
import io.spike.store.move.ExportSource;
import io.spike.store.move.MovedSecret;
import io.spike.store.move.MovedSecret.State;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Revision;
import io.spike.store.proposal.RotationStep;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Imports the versions that one chunk has of one secret. Not thread-safe. */
final class VersionImport {

  private static final byte[] NO_VALUES = "null".getBytes(UTF_8);

  private final ChunkImport run;
  private final MovedSecret exported;
  private final Predicate<byte[]> isValidValuesJson;
  /** The secret in this cluster before this chunk. */
  private final Optional<Secret> local;
  private final List<Secret.Version> localVersions;
  private final long localHighest;
  /** The newest entries that this import has seen or written of the versions and of the metadata. */
  private final Map<Subject, Long> revisions = new EnumMap<>(Subject.class);
  private final int maxVersions;
  private final List<Long> toUndelete = new ArrayList<>();
  private boolean hasConflict;
  private boolean hasPendingDestruction;

  /** @param localMaxVersions a version limit that was set in this cluster, which the source cannot lower; 0 for none */
  VersionImport(ChunkImport run, MovedSecret exported, int localMaxVersions, Predicate<byte[]> isValidValuesJson) {
    this.run = run;
    this.exported = exported;
    this.isValidValuesJson = isValidValuesJson;
    this.local = run.tenant.flatMap(tenant -> run.store.secrets().find(tenant, exported.path()));
    this.localVersions = local.map(Secret::versions).orElse(List.of());
    this.localHighest = local.map(Secret::highest).orElse(0L);
    this.maxVersions = Math.max(Math.max(exported.maxVersions(), localMaxVersions),
        isNewestLocal() ? local.orElseThrow().maxVersions() : 0);
    revisions.put(Subject.SECRET, local.map(Secret::lastSequence).orElse(0L));
    revisions.put(Subject.NOTE,
        run.tenant
            .map(tenant -> run.store.metadata().sequence(tenant, RecordKind.SECRET_METADATA.name(exported.path())))
            .orElse(0L));
  }

  boolean isNewSecret() {
    return local.isEmpty();
  }

  boolean hasValueUpTo(long number) {
    return localVersions.stream().anyMatch(version -> version.number() <= number && version.hasValue());
  }

  /** Whether a value remains that the source no longer has, or has removed with the versions up to this one. */
  boolean keepsRemovedValue(long removed) {
    return hasPendingDestruction
        || run.tenant.flatMap(tenant -> run.store.secrets().find(tenant, exported.path())).stream()
            .flatMap(secret -> secret.versions().stream())
            .anyMatch(version -> version.hasValue() && version.number() <= removed);
  }

  /** Whether this cluster has a value about which this chunk says nothing. */
  boolean hasUnlistedValue() {
    return localVersions.stream().anyMatch(version -> version.hasValue() && inFile(version).isEmpty());
  }

  private Optional<MovedSecret.Version> inFile(Secret.Version version) {
    return exported.versions().stream().filter(each -> each.number() == version.number()).findFirst();
  }

  /** Whether an import from this source wrote the entry. Release 0.2.0 and earlier left no mark, but named the log. */
  private boolean isFromSource(long sequence) {
    return run.markAt(sequence).isPresent() || run.store.history().descriptor(sequence)
        .filter(
            entry -> ImportMark.parse(entry.reason()).isEmpty() && (entry.reason() + ",").contains(ofSourceLog() + ","))
        .isPresent();
  }

  private String ofSourceLog() {
    String logKey = run.chunk.source().logKey();
    return " of the log " + logKey.substring(0, logKey.indexOf('+'));
  }

  /** Whether the file would continue a secret that came from elsewhere. Valid once the common values have proved equal. */
  boolean continuesUnrelatedSecret() {
    if (local.isEmpty() || localHighest < exported.extent().after()
        || exported.versions().stream().noneMatch(version -> version.number() > localHighest)) {
      return false;
    }
    Secret.Version newest = localVersions.getLast();
    return run.store.secrets().isImported(newest) && !isFromSource(newest.sequence())
        && !(newest.hasValue() && inFile(newest).flatMap(MovedSecret.Version::value).isPresent());
  }

  void reportUnrelatedSecret() {
    run.report(describe(localHighest + 1) + " and later", "version " + localHighest
        + " was imported from elsewhere, and the file has no equal value for it, so this may be"
        + " another secret; copy the source's value by hand if it should replace it");
  }

  boolean hasLocalChanges() {
    return hasConflict || isNewestLocal();
  }

  private boolean isNewestLocal() {
    return local.isPresent() && run.provenanceAt(localVersions.getLast().sequence()) == Provenance.LOCAL;
  }

  private String describe(long number) {
    return "secret " + run.fullPath(exported.path()) + ", version " + number;
  }

  /**
   * Compares the versions that this cluster has. Returns false if one has other values.
   *
   * @param gainsReaders whether the source's metadata would give the values to another consumer
   * @param removed the highest version that the source has deleted together with the metadata
   * @param hasLifetime whether a version that was created at a time expires
   */
  boolean compareExisting(boolean gainsReaders, long removed, LongPredicate hasLifetime) throws Exception {
    for (MovedSecret.Version version : exported.versions()) {
      Secret.Version existing = local.flatMap(secret -> secret.version(version.number())).orElse(null);
      if (existing == null) {
        if (version.number() < localHighest && version.state() != State.GONE) {
          run.report(describe(version.number()),
              "this cluster has dropped or skipped it, and version numbers can only increase");
        }
      } else if (version.value().filter(value -> SecretImport.hasOtherValue(run.store, existing, value)).isPresent()) {
        hasConflict = true;
        run.report(describe(version.number()) + " and later",
            "version " + version.number() + " already exists with different values");
        return false;
      } else {
        run.versions.existing++;
        if (existing.live() && existing.created() != version.created()
            && (hasLifetime.test(existing.created()) || hasLifetime.test(version.created()))) {
          run.report(describe(version.number()),
              "its lifetime starts at " + Clocks.instant(existing.created()) + " here and at "
                  + Clocks.instant(version.created())
                  + " in the source; replace it with a new version, and delete it on both sides");
        }
        alignState(existing, version.state());
      }
    }
    if (run.chunk.inventory().isPresent()) {
      compareVersionsMissingInSource(gainsReaders, removed);
      compareDroppedVersions(removed);
    } else {
      // Such a file does not say whether the source still has them.
      hasPendingDestruction |= hasUnlistedValue();
    }
    return true;
  }

  private void compareVersionsMissingInSource(boolean gainsReaders, long removed) throws Exception {
    MovedSecret.Extent extent = exported.extent();
    List<Long> numbers = exported.versions().stream().map(MovedSecret.Version::number).toList();
    long last = numbers.isEmpty() ? 0 : numbers.getLast();
    if (last == extent.highest() && localHighest > last) {
      run.report(describe(localHighest), "it was written in this cluster, and the source does not have it");
    }
    List<Secret.Version> missing = localVersions.stream()
        .filter(version -> version.number() > extent.after() && version.number() < last
            && !numbers.contains(version.number()))
        .toList();
    // New versions push the oldest ones out, as they did in the source. That is too late if the metadata, which is
    // written first, exposes them.
    long dropped = !gainsReaders && extent.highest() > localHighest
        ? Math.max(0, (long) missing.size() + extent.count() - maxVersions)
        : 0;
    for (Secret.Version version : missing) {
      if (dropped-- <= 0 || version.number() <= removed || version.number() > numbers.getFirst()
          || extent.after() != 0) {
        alignState(version, State.GONE);
      } else if (version.hasValue()) {
        run.warn("versions that the version limit drops stay readable as of an earlier time until they are pruned; "
            + "if the source destroyed one before it was dropped there, destroy it here too");
      }
    }
  }

  /** The version limit hides a value only from reads of the present. */
  private void compareDroppedVersions(long removed) throws Exception {
    if (removed == 0 || local.isEmpty() || exported.extent().after() != 0) {
      return;
    }
    List<Header> readable = run.entriesBackFrom(localVersions.getFirst().sequence()).skip(1)
        .filter(entry -> entry.event() instanceof SecretEvent.VersionAdded).map(Entry::header)
        .filter(
            header -> header.version() <= removed && run.store.log().hasPayload(header.sequence(), PayloadType.VALUE)
                && isFromSource(header.sequence()))
        .toList();
    if (!readable.isEmpty()) {
      hasPendingDestruction |= !run.destroy(
          "secret " + run.fullPath(exported.path()) + ", dropped versions up to " + removed,
          "destroy them",
          () -> write(new SecretCommand.DestroyVersions(readable.reversed().stream().map(Header::version).toList())));
    }
  }

  private static State stateOf(Secret.Version version) {
    return version.live() ? State.LIVE : version.hasValue() ? State.HIDDEN : State.GONE;
  }

  private static String nameOf(State state) {
    return switch (state) {
      case LIVE -> "not deleted";
      case HIDDEN -> "deleted";
      case GONE -> "permanently removed";
    };
  }

  private void alignState(Secret.Version version, State target) throws Exception {
    if (stateOf(version) == target) {
      return;
    }
    String what = describe(version.number());
    if (!version.hasValue() || isNewestLocal() || isChangedHere(version)) {
      hasConflict = true;
      run.report(what, "it is " + nameOf(target) + " in the source and " + nameOf(stateOf(version))
          + " here, where it was last changed by hand or by another import; make both sides equal by hand");
      return;
    }
    List<Long> numbers = List.of(version.number());
    switch (target) {
      case LIVE -> toUndelete.add(version.number());
      case HIDDEN -> run.change(what, "delete it", () -> write(new SecretCommand.DeleteVersions(numbers)));
      case GONE -> hasPendingDestruction |= !run.destroy(what, "destroy it",
          () -> write(new SecretCommand.DestroyVersions(numbers)));
    }
  }

  /** Widens access, so it follows the revocations of the whole file and the secret's own metadata. */
  void undelete(boolean hasSameConsumer) throws Exception {
    for (long number : toUndelete) {
      if (run.isAdding() && !hasSameConsumer) {
        run.report(describe(number), "it stays deleted while the secret's metadata differs");
      } else if (!run.isPreparing()) {
        run.change(describe(number), "undelete it", () -> write(new SecretCommand.UndeleteVersions(List.of(number))));
      }
    }
  }

  private boolean isChangedHere(Secret.Version version) {
    return run.provenanceAt(lastChange(version)) == Provenance.LOCAL;
  }

  /** Pruning follows from a deletion, and so is no change of its own. */
  private long lastChange(Secret.Version version) {
    return run.entriesBackFrom(local.orElseThrow().lastSequence()).filter(entry -> switch (entry.event()) {
      case SecretEvent.SecretDeleted e -> e.versions().contains(version.number());
      case SecretEvent.SecretUndeleted e -> e.versions().contains(version.number());
      case SecretEvent.SecretDestroyed e -> e.versions().contains(version.number());
      default -> entry.header().sequence() == version.sequence();
    }).findFirst().orElseThrow().header().sequence();
  }

  void addNew() throws Exception {
    List<MovedSecret.Version> added = exported.versions().stream().filter(version -> version.number() > localHighest)
        .toList();
    if (added.isEmpty()) {
      return;
    }
    String obstacle = findObstacle();
    if (obstacle != null) {
      run.report(describe(added.getFirst().number()) + " and later", obstacle);
      return;
    }
    for (MovedSecret.Version version : added) {
      // After a failure, later versions would leave a gap that this one could never fill.
      String what = describe(version.number()) + " and later";
      byte[] json = version.value().orElse(NO_VALUES);
      if (json.length > Limits.MAX_VALUE_BYTES || !isValidValuesJson.test(json)) {
        run.report(what, "the secret's values are malformed or exceed the size limit");
        return;
      }
      if (!run.add(what, () -> write(mutations(version, json)))) {
        return;
      }
      run.versions.imported++;
    }
  }

  private @Nullable String findObstacle() {
    if (run.isAdding() && localHighest < exported.extent().after()) {
      return "an earlier version was not imported";
    }
    if (local.isEmpty()) {
      return null;
    }
    Secret.Version newest = localVersions.getLast();
    if (!run.store.secrets().isImported(newest)) {
      return "version " + localHighest + " was written in this cluster, so later versions cannot be imported";
    }
    if (localHighest < exported.extent().after()) {
      // An earlier chunk of this dry run has decided.
      return null;
    }
    // Each of these would be the current version, had it not been deleted.
    return localVersions.reversed().stream().takeWhile(version -> !version.live())
        .filter(version -> inFile(version).filter(each -> each.state() != State.LIVE).isEmpty()
            && !isFromSource(lastChange(version)))
        .findFirst().map(version -> "version " + version.number()
            + " was deleted in this cluster, so the secret is not created again; undelete that version, or delete it in the source too")
        .orElse(null);
  }

  private List<Mutation> mutations(MovedSecret.Version version, byte[] json) {
    ExportSource source = run.chunk.source();
    String reason = "entry " + new LogPosition(source.position().clusterEpoch(), version.sequence()) + ofSourceLog()
        + (version.author().isEmpty() ? "" : ", by " + version.author());
    return new ImportedVersion(TenantPath.parse(run.fullPath(exported.path())), version.number(), json,
        Clocks.instant(version.created()),
        Clocks.instant(exported.created()), 0, version.state(), reason)
        .mutations(maxVersions, true);
  }

  private void write(SecretCommand command) throws Exception {
    write(List.of(Mutation.of(exported.path(), command)));
  }

  /** Writes to the versions or to the metadata, unless someone else has changed either since they were compared. */
  void write(List<Mutation> mutations) throws Exception {
    List<Mutation> marked = new ArrayList<>(run.marked(mutations));
    Mutation first = marked.getFirst();
    List<Revision> precondition = revisions.entrySet().stream()
        .map(seen -> run.store.requestProposals().revision(run.tenant.orElseThrow(), seen.getKey(),
            seen.getKey() == Subject.SECRET ? exported.path() : RecordKind.SECRET_METADATA.name(exported.path()),
            seen.getValue()))
        .toList();
    marked.set(0, new Mutation.Planned(first.path(), first.command(), first.content(), run.chunk.source().fileId(),
        precondition, first.reason(), RotationStep.NONE));
    revisions.put(first.command().kind().subject(), run.submit(marked));
  }
}
