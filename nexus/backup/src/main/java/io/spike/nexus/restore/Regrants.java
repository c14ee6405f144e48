package io.spike.nexus.restore;

import io.spike.store.UndoneKeyChanges;
import io.spike.store.entry.Header;
import io.spike.store.log.LogPosition;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds access that was revoked and granted again. Only a person knows whether that grant is the mistake to undo. */
final class Regrants {

  private Regrants() {}

  /** For access that is either granted or not, and was granted at the restore point. */
  static Optional<Revocation> find(String label, List<Header> changes, Predicate<Header> isRevokedAfter) {
    return find(label, true, changes, entry -> isRevokedAfter.test(entry) ? Optional.empty() : Optional.of(true),
        (_, _) -> true);
  }

  /**
   * The last such revocation among the changes of one object or part.
   *
   * @param stateAfter empty if it grants nothing
   * @param covers whether the first state provably grants all that the second does
   */
  static <V> Optional<Revocation> find(String label, V start, List<Header> changes,
      Function<Header, Optional<V>> stateAfter, BiPredicate<V, V> covers) {
    V end = changes.size() < 2 ? null : stateAfter.apply(changes.getLast()).orElse(null);
    if (end == null) {
      return Optional.empty();
    }
    for (int i = changes.size() - 2; i >= 0; i--) {
      Header entry = changes.get(i);
      V state = stateAfter.apply(entry).orElse(null);
      if (state != null && (covers.test(state, start) || covers.test(state, end))) {
        continue;
      }
      List<Header> later = changes.subList(i + 1, changes.size());
      String granted = ", and granted again at " + UndoneKeyChanges.when(later.getFirst());
      if (state == null || covers.test(start, state)) {
        return Optional.of(new Revocation(entry, label + "access revoked" + granted, null,
            later.stream().map(each -> " --except " + new LogPosition(each.clusterEpoch(), each.sequence()))
                .collect(Collectors.joining("", "; add", " to keep it revoked"))));
      }
      if (covers.test(end, start) || covers.test(start, end)) {
        return Optional.of(Revocation.manual(entry, label + "access possibly revoked" + granted));
      }
    }
    return Optional.empty();
  }
}
