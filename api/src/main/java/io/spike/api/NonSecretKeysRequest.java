package io.spike.api;

import java.util.List;

/**
 * {@code POST /v1/audit/non-secret-keys}, which returns a {@link NonSecretKeysResponse}.
 *
 * @param tenant the tenant's name; empty for the system tenant
 * @param add keys to mark as not secret, which only a superuser or the tenant's pilot may do
 * @param remove keys from which to remove that mark
 */
@Json
@OmitEmpty
public record NonSecretKeysRequest(String tenant, List<String> add, List<String> remove) {

  public NonSecretKeysRequest {
    add = List.copyOf(add);
    remove = List.copyOf(remove);
  }

  /** Whether it names nothing to change. */
  public boolean isEmpty() {
    return add.isEmpty() && remove.isEmpty();
  }
}
