package io.spike.cli.importing;

import io.spike.cli.importing.acl.PathGlob;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds, by path, the existing policies that grant more than the source. Immutable. */
final class ExcessGrants {
  private final Map<String, List<VaultGrant>> byPrefix;
  private final Predicate<VaultGrant> exceedsSource;

  ExcessGrants(Stream<VaultGrant> existing, Predicate<VaultGrant> exceedsSource) {
    this.byPrefix = existing.filter(exceedsSource)
        .collect(Collectors.groupingBy(grant -> grant.paths().glob().literalPrefix()));
    this.exceedsSource = exceedsSource;
  }

  /** The name of one such policy. */
  Optional<String> onSecret(String fullPath) {
    return find(
        IntStream.rangeClosed(0, fullPath.length())
            .mapToObj(end -> byPrefix.getOrDefault(fullPath.substring(0, end), List.of())),
        PathGlob.literal(fullPath));
  }

  Optional<String> inFolder(String fullPath) {
    return find(byPrefix.values().stream(), PathGlob.below(fullPath));
  }

  private Optional<String> find(Stream<List<VaultGrant>> candidates, PathGlob paths) {
    return candidates.flatMap(List::stream)
        .filter(old -> old.paths().within(paths).map(old::on).filter(exceedsSource).isPresent())
        .map(VaultGrant::name).min(Comparator.naturalOrder());
  }
}
