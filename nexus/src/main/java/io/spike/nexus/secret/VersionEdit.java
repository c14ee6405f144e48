package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.nexus.call.Failure;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.secret.SecretState.Version;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * One request that deletes, undeletes or destroys versions. With {@link VersionSelection#CURRENT} the log resolves the version numbers as the
 * caller sent them, so that a retry is recognized. With {@link VersionSelection#NEWEST} they are resolved here, and no-ops are not logged.
 */
record VersionEdit(SecretLog log, VersionSelection selection) {

  /** Applies the change. This node must have caught up. */
  LogPosition apply(VersionChange change) throws Exception {
    while (true) {
      SecretState secret = log.state();
      // A retry must name the versions that its first attempt named, without those written since.
      List<Long> numbers = change.all() ? numbersAbove(log.stateBeforeThisRequest(), 0) : change.versions();
      try {
        return switch (change.action()) {
          case DELETE -> delete(secret, numbers, change.cas());
          case UNDELETE -> undelete(secret, numbers, change.cas());
          case DESTROY -> destroy(secret, numbers, change.cas());
        };
      } catch (Failure e) {
        requireMetadataConflict(e, secret);
      }
    }
  }

  /** Destroys all versions and deletes the metadata. This node must have caught up. */
  LogPosition remove() throws Exception {
    while (true) {
      SecretState secret = log.state();
      // Otherwise the next version would be written without the binding.
      ValueAccess.requireBinding(log.call(), secret);
      Secret stored = secret.stored();
      List<Mutation> mutations = new ArrayList<>();
      if (secret.head(NEWEST) != 0) {
        mutations.add(mutation(new SecretCommand.DestroyVersions(numbersAbove(secret, secret.metadata().removed()))));
      }
      if (secret.exists(NEWEST)) {
        mutations.add(log.replace(secret, MetadataFields.removed(stored == null ? 0 : stored.highest())));
      }
      try {
        return log.commit(mutations);
      } catch (Failure e) {
        requireMetadataConflict(e, secret);
      }
    }
  }

  private void requireMetadataConflict(Failure e, SecretState before) throws Failure {
    if (!SecretLog.isConflict(e) || log.state().metadataSequence() == before.metadataSequence()) {
      throw e;
    }
  }

  private LogPosition delete(SecretState secret, List<Long> numbers, OptionalLong cas) throws Exception {
    List<Long> deleted = selection == CURRENT ? numbers : numbers(select(secret, numbers), Version::readable);
    return selection == NEWEST && deleted.isEmpty()
        ? log.commit(List.of())
        : commit(cas, new SecretCommand.DeleteVersions(deleted), List.of());
  }

  /** Includes versions that the secret no longer keeps, because their values may still be stored. */
  private LogPosition destroy(SecretState secret, List<Long> numbers, OptionalLong cas) throws Exception {
    Set<Long> done = Set.copyOf(numbers(secret.versions(selection), Version::destroyed));
    List<Long> destroyed = numbers.stream().filter(number -> selection == CURRENT
        || (number > secret.metadata().removed() && number <= secret.head(NEWEST) && !done.contains(number))).toList();
    return selection == NEWEST && destroyed.isEmpty()
        ? log.commit(List.of())
        : commit(cas, new SecretCommand.DestroyVersions(destroyed), List.of());
  }

  private LogPosition undelete(SecretState secret, List<Long> numbers, OptionalLong cas) throws Exception {
    List<Version> selected = select(secret, numbers);
    // KV version 2 also restarts the lifetime of a version that is still readable.
    List<Version> restored = selected.stream()
        .filter(version -> selection == NEWEST ? !version.destroyed() : version.restorable()).toList();
    if (selection == CURRENT && (restored.isEmpty() || !secret.mayExpire())) {
      try {
        return commit(cas, new SecretCommand.UndeleteVersions(numbers), List.of());
      } catch (RefusedException e) {
        if (SecretLog.isReused(e) && secret.mayExpire() && selected.stream().anyMatch(Version::readable)) {
          // An earlier attempt of this request, whose response was lost, has restored them with the proposal below.
          return log.commit(List.of());
        }
        throw e;
      }
    }
    List<Mutation> renewal = renewal(secret, restored);
    List<Long> deleted = numbers(restored, version -> version.stored().hidden());
    if (!deleted.isEmpty()) {
      return commit(cas, new SecretCommand.UndeleteVersions(deleted), renewal);
    }
    List<Long> expired = numbers(restored, Version::expired);
    if (cas.isEmpty() && expired.isEmpty()) {
      return log.commit(renewal);
    }
    // Only a command on the secret reaches every watch and can carry a precondition, so record the expiry as a delete and
    // undo it in the same proposal.
    List<Mutation> rest = new ArrayList<>(List.of(mutation(new SecretCommand.UndeleteVersions(expired))));
    rest.addAll(renewal);
    return commit(cas, new SecretCommand.DeleteVersions(expired), rest);
  }

  /** The metadata update, if any is needed, that gives these versions the lifetime of a new one. */
  private List<Mutation> renewal(SecretState secret, List<Version> versions) {
    long lifetime = secret.lifetime();
    Map<Long, Long> expiries = new TreeMap<>(secret.metadata().expiries());
    versions.stream().filter(version -> lifetime != 0 || version.expiry() != 0)
        .forEach(version -> expiries.put(version.number(), lifetime == 0 ? 0 : secret.time() + lifetime));
    return expiries.equals(secret.metadata().expiries())
        ? List.of()
        : List.of(log.replace(secret, secret.metadata().withExpiries(expiries)));
  }

  /** The kept versions among {@code numbers}. In SPIKE's protocol 0 is the current version or, without one, the highest restorable one. */
  private List<Version> select(SecretState secret, List<Long> numbers) {
    List<Version> versions = secret.versions(selection);
    Set<Long> wanted = new HashSet<>(numbers);
    if (selection == NEWEST && numbers.isEmpty()) {
      wanted.add(secret.head(NEWEST));
    } else if (selection == CURRENT && (numbers.isEmpty() || wanted.contains(0L))) {
      wanted.add(secret.current() != 0
          ? secret.current()
          : versions.stream().filter(Version::restorable).mapToLong(Version::number).max().orElse(0));
    }
    return versions.stream().filter(version -> wanted.contains(version.number())).toList();
  }

  private LogPosition commit(OptionalLong cas, SecretCommand first, List<Mutation> rest) throws Exception {
    return log.ifCurrent(cas, (current, guard) -> {
      List<Mutation> mutations = new ArrayList<>();
      mutations.add(mutation(current.isPresent() ? new SecretCommand.IfCurrent(current.getAsLong(), first) : first));
      mutations.addAll(rest);
      // A renewal already requires unchanged metadata.
      if (!(mutations.getLast().command() instanceof MetadataCommand)) {
        mutations.addAll(guard);
      }
      return log.commit(mutations);
    });
  }

  private Mutation mutation(SecretCommand command) {
    return Mutation.of(log.path(), command);
  }

  private static List<Long> numbers(List<Version> versions, Predicate<Version> filter) {
    return versions.stream().filter(filter).map(Version::number).toList();
  }

  /** Includes the numbers of versions that are no longer kept, unless an import has left too large a gap. */
  private static List<Long> numbersAbove(SecretState secret, long floor) {
    Secret stored = secret.stored();
    return stored != null && stored.highest() - floor <= SecretCommand.MAX_VERSIONS_KEPT
        ? LongStream.rangeClosed(floor + 1, stored.highest()).boxed().toList()
        : numbers(secret.versions(CURRENT), version -> version.number() > floor);
  }
}
