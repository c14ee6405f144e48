package io.spike.store.metadata;

import io.spike.api.DerivedKey;
import io.spike.store.proto.SecretTerms;

/**
 * A derived key with the caller on whose authority it is written.
 *
 * @param login the author's, as audit records have it
 * @param version of the rule's secret when the author added the key
 * @param removedAt 0 while the rule has it; afterwards its readers may still know a working credential
 */
public record StoredDerivedKey(DerivedKey key, String author, String login, long version, long removedAt) {
  static StoredDerivedKey decode(SecretTerms.DerivedKey message) {
    return new StoredDerivedKey(new DerivedKey(message.getPath(), message.getKey(), message.getTemplate()),
        message.getAuthor(), message.getLogin(), message.getVersion(), message.getRemoved());
  }

  SecretTerms.DerivedKey encode() {
    return SecretTerms.DerivedKey.newBuilder().setPath(key.path()).setKey(key.key()).setTemplate(key.template())
        .setAuthor(author).setLogin(login).setVersion(version).setRemoved(removedAt).build();
  }

  public boolean isActive() {
    return removedAt == 0;
  }

  public StoredDerivedKey removed(long now) {
    return new StoredDerivedKey(new DerivedKey(key.path(), key.key(), ""), "", "", 0, now);
  }
}
