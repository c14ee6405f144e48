package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ChangeImportReceiptsRequest;
import io.spike.api.ImportReceiptsRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The cluster's record of which source's import wrote which items of a tenant. An item is a description that must not
 * hold a secret value, since its hash is stored. Thread-safe.
 */
final class ImportReceipts {

  private final SpikeClient client;
  private final String tenant;
  /** Sources by fingerprint. */
  private final Map<String, Set<String>> stored = new HashMap<>();
  /** Replaces entries of {@link #stored} until they are saved. */
  private final Map<String, Set<String>> changed = new HashMap<>();

  private ImportReceipts(SpikeClient client, String tenant) {
    this.client = client;
    this.tenant = tenant;
  }

  /** Empty if the tenant does not exist. */
  static ImportReceipts load(SpikeClient client, String tenant) {
    ImportReceipts receipts = new ImportReceipts(client, tenant);
    if (receipts.tenantExists()) {
      for (int bucket = 0; bucket < ImportReceiptsRequest.BUCKETS; bucket++) {
        receipts.read(bucket).forEach((source, fingerprints) -> fingerprints
            .forEach(each -> receipts.stored.merge(each, Set.of(source), (sources, _) -> with(sources, source))));
      }
    }
    return receipts;
  }

  synchronized Set<String> sourcesOf(String item) {
    String fingerprint = fingerprint(item);
    return changed.getOrDefault(fingerprint, stored.getOrDefault(fingerprint, Set.of()));
  }

  synchronized void add(String source, String item) {
    set(fingerprint(item), with(sourcesOf(item), source));
  }

  synchronized void remove(String source, String item) {
    set(fingerprint(item), Set.copyOf(sourcesOf(item).stream().filter(each -> !each.equals(source)).toList()));
  }

  /** Sends the changes, if the tenant exists. After a failure, another call sends the rest. */
  synchronized void save() {
    if (changed.isEmpty() || !tenantExists()) {
      return;
    }
    changed.keySet().stream().collect(Collectors.groupingBy(ImportReceiptsRequest::bucketOf))
        .forEach((bucket, fingerprints) -> {
          client.call(OperatorEndpoints.CHANGE_IMPORT_RECEIPTS, new ChangeImportReceiptsRequest(tenant, bucket,
              difference(fingerprints, changed, stored), difference(fingerprints, stored, changed)));
          fingerprints.forEach(each -> stored.put(each, changed.remove(each)));
        });
  }

  private void set(String fingerprint, Set<String> sources) {
    if (sources.equals(stored.getOrDefault(fingerprint, Set.of()))) {
      changed.remove(fingerprint);
    } else {
      changed.put(fingerprint, sources);
    }
  }

  private boolean tenantExists() {
    try {
      read(0);
      return true;
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return false;
      }
      throw e;
    }
  }

  private Map<String, List<String>> read(int bucket) {
    return client.call(OperatorEndpoints.GET_IMPORT_RECEIPTS, new ImportReceiptsRequest(tenant, bucket)).fingerprints();
  }

  /** By source, those of the fingerprints that only {@code first} has. */
  private static Map<String, List<String>> difference(List<String> fingerprints, Map<String, Set<String>> first,
      Map<String, Set<String>> second) {
    Map<String, List<String>> bySource = new HashMap<>();
    for (String fingerprint : fingerprints) {
      for (String source : first.getOrDefault(fingerprint, Set.of())) {
        if (!second.getOrDefault(fingerprint, Set.of()).contains(source)) {
          bySource.computeIfAbsent(source, _ -> new ArrayList<>()).add(fingerprint);
        }
      }
    }
    return bySource;
  }

  private static Set<String> with(Set<String> sources, String source) {
    return Stream.concat(sources.stream(), Stream.of(source)).collect(Collectors.toUnmodifiableSet());
  }

  private static String fingerprint(String item) {
    try {
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(item.getBytes(UTF_8)), 0, Long.BYTES);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JVM", e);
    }
  }
}
