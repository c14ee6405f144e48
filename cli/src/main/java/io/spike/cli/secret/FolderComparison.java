package io.spike.cli.secret;

import io.spike.api.ListKeysResponse.SecretKeys;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the keys of the secrets that have the same path inside two folders. Equality would confirm a guess, so values
 * are compared through ordinary, audited reads, and only for secrets that share a key. The console's {@code compare.ts}
 * does the same.
 */
record FolderComparison(SpikeClient client, FolderKeys from, FolderKeys to, boolean comparesValues) {

  enum State {
    PRESENT, MISSING, DIFFERS
  }

  /** @param lines the numbers of the lines of a text that the other side lacks */
  record Side(State state, List<Integer> lines) {

    static Side of(boolean isPresent) {
      return new Side(isPresent ? State.PRESENT : State.MISSING, List.of());
    }
  }

  /** @param key null if a secret that has no visible keys is missing from the other folder */
  record KeyDifference(String secret, @Nullable String key, Side from, Side to) {}

  /** The versions of one secret in both folders; 0 if it is missing or its keys are hidden. */
  record Versions(long from, long to) {}

  /**
   * @param secrets by their paths inside the folders
   * @param gaps what could not be compared, and why
   */
  record Findings(SortedMap<String, Versions> secrets, List<KeyDifference> differences, List<String> gaps) {}

  Findings run() throws CommandException {
    Set<String> names = new TreeSet<>(from.secrets().keySet());
    names.addAll(to.secrets().keySet());
    Findings findings = new Findings(new TreeMap<>(), new ArrayList<>(), new ArrayList<>());
    for (FolderKeys folder : List.of(from, to)) {
      if (!folder.isComplete())
        findings.gaps.add(folder.prefix() + " may have secrets that you may not list");
    }
    for (String name : names) {
      compare(name, findings);
    }
    return findings;
  }

  private void compare(String name, Findings findings) throws CommandException {
    SecretKeys left = from.secrets().get(name);
    SecretKeys right = to.secrets().get(name);
    findings.secrets.put(name, new Versions(left == null ? 0 : left.version(), right == null ? 0 : right.version()));
    Stream.concat(Stream.ofNullable(left), Stream.ofNullable(right)).filter(SecretKeys::newestDeleted)
        .forEach(secret -> findings.gaps.add(
            "the newest version of " + secret.path() + " is deleted, so version " + secret.version()
                + " was compared"));
    if (left == null || right == null) {
      addUnpaired(name, Objects.requireNonNull(left == null ? right : left), left != null, findings);
    } else if (left.keysHidden() || right.keysHidden()) {
      findings.gaps.add("you may not see the keys of " + (left.keysHidden() ? left : right).path()
          + "; check its validity period, its binding and your access");
    } else {
      comparePair(name, left, right, findings);
    }
  }

  private void addUnpaired(String name, SecretKeys secret, boolean isLeft, Findings findings) {
    FolderKeys other = isLeft ? to : from;
    if (!other.isComplete())
      findings.gaps.add(other.prefix() + name + " is missing or hidden from you");
    else if (secret.keys().isEmpty())
      findings.differences.add(new KeyDifference(name, null, Side.of(isLeft), Side.of(!isLeft)));
    else
      secret.keys()
          .forEach(key -> findings.differences.add(new KeyDifference(name, key, Side.of(isLeft), Side.of(!isLeft))));
  }

  private void comparePair(String name, SecretKeys left, SecretKeys right, Findings findings) throws CommandException {
    SortedMap<String, KeyDifference> byKey = new TreeMap<>();
    DroppedKeys.between(left.keys(), right.keys())
        .forEach(key -> byKey.put(key, new KeyDifference(name, key, Side.of(true), Side.of(false))));
    boolean sharesKey = byKey.size() < left.keys().size();
    DroppedKeys.between(right.keys(), left.keys())
        .forEach(key -> byKey.put(key, new KeyDifference(name, key, Side.of(false), Side.of(true))));
    if (comparesValues && sharesKey)
      byKey.putAll(compareValues(name, left, right, findings.gaps));
    findings.differences.addAll(byKey.values());
  }

  private Map<String, KeyDifference> compareValues(String name, SecretKeys left, SecretKeys right, List<String> gaps)
      throws CommandException {
    Map<String, KeyDifference> byKey = new HashMap<>();
    if (!left.readable() || !right.readable()) {
      gaps.add("you may not read the values of " + (left.readable() ? right : left).path());
      return byKey;
    }
    try (TypedSecret first = TypedSecret.read(client, left.path(), left.version());
        TypedSecret second = TypedSecret.read(client, right.path(), right.version())) {
      Map<String, RawJson> others = second.members();
      first.members().forEach((key, value) -> {
        RawJson other = others.get(key);
        if (other != null && !value.isEquivalent(other)) {
          List<LineDiff.ChangedLine> lines = LineDiff.between(value, other);
          byKey.put(key, new KeyDifference(name, key, differing(lines, false), differing(lines, true)));
        }
      });
    } catch (CommandException e) {
      if (e.exitCode() != ExitCode.NOT_FOUND && e.exitCode() != ExitCode.DENIED)
        throw e;
      gaps.add(String.valueOf(e.getMessage()));
    }
    return byKey;
  }

  private static Side differing(List<LineDiff.ChangedLine> lines, boolean isAdded) {
    return new Side(State.DIFFERS,
        lines.stream().filter(line -> line.isAdded() == isAdded).map(LineDiff.ChangedLine::number).toList());
  }
}
