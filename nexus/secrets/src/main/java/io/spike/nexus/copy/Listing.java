package io.spike.nexus.copy;

import io.spike.api.ListKeysResponse;
import io.spike.api.ListKeysResponse.SecretKeys;
import io.spike.nexus.access.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One page of one side of a comparison, which is consumed in order. */
final class Listing {

  private static final int PAGE_SIZE = 200;

  final String path;
  /** Whether a secret that is not listed is known not to exist. */
  final boolean isComplete;
  private final Deque<SecretKeys> remaining;
  private final String next;
  private String consumedUpTo;

  private Listing(String path, boolean isComplete, List<SecretKeys> secrets, String after, String next) {
    this.path = path;
    this.isComplete = isComplete;
    this.remaining = new ArrayDeque<>(secrets);
    this.consumedUpTo = after;
    this.next = next;
  }

  /** @param path a folder that ends with a slash, or a secret */
  static Listing of(CallerReads reads, String path, String after) throws Exception {
    if (path.endsWith("/")) {
      ListKeysResponse page = reads.listKeys(path, after, PAGE_SIZE);
      return new Listing(path, page.coversFolder(), page.secrets(), after, page.next());
    }
    List<SecretKeys> found = reads.listKeys(path, "", 1).secrets().stream().filter(each -> each.path().equals(path))
        .toList();
    return new Listing(path, !found.isEmpty() || reads.allows(Operation.SECRET_METADATA, path), found, "", "");
  }

  Optional<String> nextName() {
    return Optional.ofNullable(remaining.peek()).map(secret -> secret.path().substring(path.length()));
  }

  /** Null if this side has no such secret. */
  @Nullable
  SecretKeys take(String name) {
    if (!nextName().equals(Optional.of(name))) {
      return null;
    }
    consumedUpTo = path + name;
    return remaining.remove();
  }

  /** Whether it takes another page to know the next name. */
  boolean needsPage() {
    return remaining.isEmpty() && !next.isEmpty();
  }

  boolean isFinished() {
    return remaining.isEmpty() && next.isEmpty();
  }

  String cursor() {
    return needsPage() ? next : consumedUpTo;
  }
}
