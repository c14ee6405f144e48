package io.spike.nexus.token;

import io.spike.nexus.access.Credential;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.store.EventStore;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A token's current groups. A listing authorizes every name, so they are looked up once per log state. Thread-safe. */
final class TokenGroups implements Supplier<List<String>> {

  private final EventStore store;
  private final GroupDirectory directory;
  private final Token token;
  private volatile @Nullable Lookup cachedLookup;

  private record Lookup(long sequence, List<String> groups) {}

  TokenGroups(EventStore store, GroupDirectory directory, Token token) {
    this.store = store;
    this.directory = directory;
    this.token = token;
  }

  @Override
  public List<String> get() {
    Credential.Login login = token.login();
    if (login == null) {
      return List.of();
    }
    long sequence = store.state().sequence();
    Lookup lookup = cachedLookup;
    if (lookup == null || lookup.sequence != sequence) {
      lookup = new Lookup(sequence, directory.groupsOf(token.id(), token.tenant(), login));
      cachedLookup = lookup;
    }
    return lookup.groups;
  }
}
