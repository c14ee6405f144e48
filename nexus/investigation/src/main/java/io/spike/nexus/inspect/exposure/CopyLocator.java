package io.spike.nexus.inspect.exposure;

import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.store.index.SecretUseSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the other secrets that serve a version's values, through copies, moves and derived keys. Not thread-safe. */
final class CopyLocator {

  private final SecretLookup secrets;
  private final ValueExposureCheck exposure;
  private final MoveFinder moves;
  private final Supplier<CopyFinder> finderFactory;
  private final Function<String, List<SecretUseSummary>> usesOfPath;
  private final Map<String, List<SecretUseSummary>> uses = new HashMap<>();
  private @Nullable CopyFinder finder;

  /**
   * A version that serves the values under {@code keys}.
   *
   * @param isAssumed whether the link was inferred from a move
   * @param isSetting whether only ordinary settings match, so that it is to be counted and not listed
   */
  record Holder(VersionAt version, Set<String> keys, boolean isAssumed, boolean isSetting) {}

  /**
   * Decrypts nothing until there is a version to follow.
   *
   * @param usesOfPath the uses of a secret in the query's time range
   */
  CopyLocator(SecretLookup secrets, ValueExposureCheck exposure, MoveFinder moves, Supplier<CopyFinder> finderFactory,
      Function<String, List<SecretUseSummary>> usesOfPath) {
    this.secrets = secrets;
    this.exposure = exposure;
    this.moves = moves;
    this.finderFactory = finderFactory;
    this.usesOfPath = usesOfPath;
  }

  /** May return a version more than once. */
  List<Holder> holdersOf(VersionAt known) {
    boolean isAssumed = !secrets.hasValue(known);
    List<Holder> holders = new ArrayList<>();
    for (CopyFinder.Copy copy : isAssumed ? copiesAfterMove(known) : copiesOf(known)) {
      if (!copy.version().path().equals(known.path()) && secrets.isServed(copy.version())) {
        holders.add(new Holder(copy.version(), copy.keys(), isAssumed, copy.isSetting()));
      }
    }
    holders.addAll(ruleSecretsBehind(known));
    return holders;
  }

  /** The secrets whose unrevoked credentials a version may reveal through its derived keys. */
  List<Holder> ruleSecretsBehind(VersionAt known) {
    return exposure.liveDerivations(known).stream().flatMap(derived -> secrets.currentOf(derived.sourcePath())
        .map(source -> new Holder(source, rotatedKeys(derived.credentials()), false, false)).stream()).toList();
  }

  static Set<String> rotatedKeys(LiveCredentials credentials) {
    return Set.copyOf(credentials.stored().rule().keys());
  }

  /** The entry of the version to which a removed one was probably moved. */
  Optional<Long> destinationOf(VersionAt removed) {
    return moves.findDestination(removed);
  }

  /** The destination of a move stands in for the removed version. */
  private List<CopyFinder.Copy> copiesAfterMove(VersionAt removed) {
    List<CopyFinder.Copy> copies = new ArrayList<>();
    Optional<VersionAt> next = moves.findDestination(removed).map(secrets::writtenAt);
    while (next.isPresent() && !secrets.hasValue(next.get())) {
      VersionAt moved = next.get();
      secrets.currentOf(moved.path()).filter(_ -> !exposure.isReplacedByRotation(moved))
          .ifPresent(current -> copies.add(new CopyFinder.Copy(current, Set.of(), Set.of(), false)));
      next = moves.findDestination(moved).map(secrets::writtenAt);
    }
    next.ifPresent(moved -> copies.addAll(copiesOf(moved)));
    return copies;
  }

  List<CopyFinder.Copy> copiesOf(VersionAt version) {
    return finder().find(version, () -> readsOf(version));
  }

  /** At least the secrets whose kept versions can reveal a value that one of these serves; empty if that is not known. */
  Optional<Stream<String>> findPossibleSources(List<String> paths) {
    Stream<String> derived = paths.stream().flatMap(path -> secrets.credentials(path).stream()
        .flatMap(credentials -> credentials.stored().derivedKeys().stream())
        .map(stored -> stored.key().fullPath(path)));
    List<VersionAt> served = paths.stream()
        .flatMap(path -> secrets.find(path).stream().flatMap(secret -> secret.versions().stream()
            .map(version -> new VersionAt(path, secret, version.number(), version.sequence()))))
        .filter(secrets::isServed).toList();
    return finder().findPossibleSources(served).map(found -> Stream.concat(found.stream(), derived));
  }

  private CopyFinder finder() {
    if (finder == null) {
      finder = finderFactory.get();
    }
    return finder;
  }

  List<SecretUseSummary> readsOf(VersionAt version) {
    return usesOf(version).filter(use -> use.newestRecord().isRead()).toList();
  }

  Stream<SecretUseSummary> usesOf(VersionAt version) {
    return usesOf(version.path()).stream().filter(use -> use.newestRecord().access().version() == version.number());
  }

  List<SecretUseSummary> usesOf(String path) {
    return uses.computeIfAbsent(path, usesOfPath);
  }
}
