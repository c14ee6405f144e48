package io.spike.nexus.copy;

import io.spike.api.CompareRequest;
import io.spike.api.CompareResponse;
import io.spike.api.CompareResponse.Key;
import io.spike.api.CompareResponse.Pair;
import io.spike.api.CompareResponse.State;
import io.spike.api.ErrorCode;
import io.spike.api.ListKeysResponse.SecretKeys;
import io.spike.api.secret.PendingPaths;
import io.spike.api.text.LineDiff;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.secret.SecretValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One page of a comparison. It reads the values only of secrets that share a key. */
public final class Comparison {

  private static final Set<ErrorCode> UNREADABLE = Set.of(ErrorCode.API_NOT_FOUND, ErrorCode.SECRET_EXPIRED,
      ErrorCode.SECRET_NOT_YET_VALID);

  private final CallerReads reads;
  private final CompareRequest request;
  private final List<Pair> pairs = new ArrayList<>();
  private final List<String> gaps = new ArrayList<>();
  private long pendingSecrets;

  public Comparison(CallerReads reads, CompareRequest request) {
    this.reads = reads;
    this.request = request;
  }

  public Result<CompareResponse> run() throws Exception {
    List<String> next = List.of();
    if (request.versions().isEmpty()) {
      next = compareListings();
    } else {
      pairs.add(new Pair("", null, null,
          compareValues("", request.versions().getFirst(), request.versions().getLast()), false));
    }
    return reads.result(new CompareResponse(pairs, gaps, pendingSecrets, next, null));
  }

  /** Returns the cursor for the next page. */
  private List<String> compareListings() throws Exception {
    List<String> after = request.after().isEmpty() ? List.of("", "") : request.after();
    Listing left = Listing.of(reads, request.source(), after.getFirst());
    Listing right = Listing.of(reads, request.destination(), after.getLast());
    Stream.of(left, right).filter(side -> side.path.endsWith("/") && !side.isComplete)
        .forEach(side -> gaps.add(side.path + " may have secrets that you may not list"));
    boolean isFirst = true;
    while (!(left.isFinished() && right.isFinished())) {
      if (left.needsPage() || right.needsPage() || (!isFirst && reads.isPageOver())) {
        return List.of(left.cursor(), right.cursor());
      }
      String name = Collections.min(Stream.concat(left.nextName().stream(), right.nextName().stream()).toList());
      compare(name, left, right);
      isFirst = false;
    }
    return List.of();
  }

  private void compare(String name, Listing left, Listing right) throws Exception {
    SecretKeys from = unlessPending(left, left.take(name));
    SecretKeys to = unlessPending(right, right.take(name));
    if (from == null && to == null) {
      return;
    }
    Stream.concat(Stream.ofNullable(from), Stream.ofNullable(to)).filter(SecretKeys::newestDeleted)
        .forEach(secret -> gaps.add("the newest version of " + secret.path() + " is deleted, so version "
            + secret.version() + " was compared"));
    List<Key> keys = from != null && to != null
        ? compareBoth(name, from, to)
        : from != null
            ? unpaired(from, State.ONLY_IN_SOURCE, right, name)
            : unpaired(Objects.requireNonNull(to), State.ONLY_IN_DESTINATION, left, name);
    pairs.add(new Pair(name, from, to, keys, reads.allows(Operation.SECRET_PUT, right.path + name)));
  }

  private @Nullable SecretKeys unlessPending(Listing side, @Nullable SecretKeys secret) {
    if (secret == null || !PendingPaths.isEnclosedBy(side.path, secret.path())) {
      return secret;
    }
    pendingSecrets++;
    return null;
  }

  private List<Key> unpaired(SecretKeys secret, State state, Listing other, String name) {
    if (!other.isComplete) {
      gaps.add(other.path + name + " is missing or hidden from you");
      return List.of();
    }
    return secret.keys().isEmpty()
        ? List.of(key(null, state))
        : secret.keys().stream().map(key -> key(key, state)).toList();
  }

  private List<Key> compareBoth(String name, SecretKeys from, SecretKeys to) throws Exception {
    if (from.keysHidden() || to.keysHidden()) {
      gaps.add("you may not see the keys of " + (from.keysHidden() ? from : to).path()
          + "; check its validity period, its binding and your access");
      return List.of();
    }
    List<Key> keys = compareKeys(from.keys(), to.keys(), key -> key(key, State.NOT_COMPARED));
    if (!request.values() || keys.stream().noneMatch(key -> key.state() == State.NOT_COMPARED)) {
      return keys;
    }
    if (!from.readable() || !to.readable()) {
      gaps.add("you may not read the values of " + (from.readable() ? to : from).path());
      return keys;
    }
    try {
      return compareValues(name, from.version(), to.version());
    } catch (Failure e) {
      if (!UNREADABLE.contains(e.code())) {
        throw e;
      }
      gaps.add(from.path() + " and " + to.path() + ": " + e.getMessage());
      return keys;
    }
  }

  private List<Key> compareValues(String name, long fromVersion, long toVersion) throws Exception {
    try (SecretValue from = reads.readVersion(request.source() + name, fromVersion);
        SecretValue to = reads.readVersion(request.destination() + name, toVersion)) {
      Map<String, RawJson> left = CallerReads.members(from);
      Map<String, RawJson> right = CallerReads.members(to);
      return compareKeys(left.keySet(), right.keySet(),
          key -> compareValue(key, Objects.requireNonNull(left.get(key)), Objects.requireNonNull(right.get(key))));
    }
  }

  private static List<Key> compareKeys(Collection<String> from, Collection<String> to, Function<String, Key> shared) {
    Set<String> left = Set.copyOf(from);
    Set<String> right = Set.copyOf(to);
    return Stream.concat(left.stream(), right.stream()).distinct().sorted()
        .map(key -> !right.contains(key)
            ? key(key, State.ONLY_IN_SOURCE)
            : left.contains(key) ? shared.apply(key) : key(key, State.ONLY_IN_DESTINATION))
        .toList();
  }

  private Key compareValue(String key, RawJson from, RawJson to) {
    if (from.isEquivalent(to)) {
      return key(key, State.SAME);
    }
    List<LineDiff.ChangedLine> lines = from.isString() && to.isString()
        ? LineDiff.between(from.text(), to.text(), reads::isOutOfTime)
        : List.of();
    return new Key(key, State.DIFFERS, numbers(lines, false), numbers(lines, true));
  }

  private static List<Long> numbers(List<LineDiff.ChangedLine> lines, boolean isAdded) {
    return lines.stream().filter(line -> line.isAdded() == isAdded).map(line -> (long) line.number()).toList();
  }

  private static Key key(@Nullable String name, State state) {
    return new Key(name, state, List.of(), List.of());
  }
}
