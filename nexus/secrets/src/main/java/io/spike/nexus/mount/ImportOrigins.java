package io.spike.nexus.mount;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ImportReceiptsRequest;
import io.spike.api.Mount;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.RecordKind;
import io.spike.store.policy.ActivePolicy;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads from a tenant's import receipts which Vault mount a policy came from. The receipts have the importer's stored
 * format. Needs the tenant's keys, if the tenant exists. Not thread-safe.
 */
public final class ImportOrigins {
  private final EventStore store;
  private final String tenant;
  private final Map<Integer, Map<String, Set<Long>>> buckets = new HashMap<>();

  public ImportOrigins(EventStore store, String tenant) {
    this.store = store;
    this.tenant = tenant;
  }

  /**
   * Whether the policy was imported only for a {@code secret/} that is at the top of the tenant.
   *
   * @param withoutReceipt what to assume if the policy has no receipt, as during the import that writes it, after an
   *     import below level 6, and after a tenant move
   */
  public boolean isFromTop(ActivePolicy policy, Collection<Mount> aliases, boolean withoutReceipt) {
    if (aliases.stream().anyMatch(each -> each.path().equals(MountRules.DEFAULT_MOUNT) && !each.folder().isEmpty())) {
      return false;
    }
    String fingerprint = HexFormat.of().formatHex(Crypto.sha256(("policy " + policy.name()).getBytes(UTF_8)), 0,
        Long.BYTES);
    List<String> sources = buckets.computeIfAbsent(ImportReceiptsRequest.bucketOf(fingerprint), this::read).entrySet()
        .stream().filter(source -> source.getValue().contains(HexFormat.fromHexDigitsToLong(fingerprint)))
        .map(Map.Entry::getKey).toList();
    return sources.isEmpty()
        ? withoutReceipt
        : sources.stream().allMatch(source -> source.endsWith(" " + MountRules.DEFAULT_MOUNT));
  }

  private Map<String, Set<Long>> read(int bucket) {
    return store.tenants().number(tenant)
        .flatMap(number -> store.metadata().read(number, RecordKind.IMPORT_RECEIPTS, Integer.toString(bucket)).value())
        .orElse(Map.of());
  }
}
