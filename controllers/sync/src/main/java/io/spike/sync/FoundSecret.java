package io.spike.sync;

import io.spike.api.SecretInfo;
import java.util.List;

/**
 * What the controller keeps of a search result. The annotations of all secrets together might not fit its heap.
 *
 * @param namespaces those that the secret lists in {@link CopyFormat#NAMESPACES}
 */
record FoundSecret(Revision revision, List<String> namespaces) {

  static FoundSecret of(SecretInfo secret) {
    return new FoundSecret(Revision.of(secret), CopyFormat.listedNamespaces(secret));
  }

  String path() {
    return revision.path();
  }
}
