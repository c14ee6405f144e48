package io.spike.nexus.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ChangeImportReceiptsRequest;
import io.spike.api.EmptyAnswer;
import io.spike.api.ImportReceiptsRequest;
import io.spike.api.ImportReceiptsResponse;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Records what imports wrote, so that a later import can tell its own items from those of others. Thread-safe. */
public final class ImportReceiptService {

  private static final int MAX_SOURCE_BYTES = 300;
  private static final int MAX_SOURCES = 1000;
  /** Keeps a record below the size of a value, even with the most and longest sources. */
  private static final int MAX_PER_BUCKET = 64_000;
  private static final Pattern FINGERPRINT = Pattern.compile("[0-9a-f]{16}");

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final RecordUpdater updater;

  public ImportReceiptService(EventStore store, Tenants tenants, LogReader reader, LogWriter writer) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.updater = new RecordUpdater(store, writer);
  }

  public Result<ImportReceiptsResponse> get(Call call, ImportReceiptsRequest request) throws Exception {
    return reader.read(call, _ -> {
      Map<String, List<String>> fingerprints = new TreeMap<>();
      read(tenants.requireNumber(request.tenant()), request.bucket()).value().orElse(Map.of())
          .forEach((source, set) -> fingerprints.put(source, set.stream().map(HexFormat.of()::toHexDigits).toList()));
      return new ImportReceiptsResponse(fingerprints);
    });
  }

  public Result<EmptyAnswer> change(Call call, ChangeImportReceiptsRequest request) throws Exception {
    Map<String, Set<Long>> added = parse(request.add(), request.bucket());
    Map<String, Set<Long>> removed = parse(request.remove(), request.bucket());
    int tenant = tenants.requireNumberAfterCatchUp(call, request.tenant());
    call.permissions().authorize(store.state());
    return updater.update(RecordUpdater.Cause.sideEffect(call), () -> {
      StoredRecord<Map<String, Set<Long>>> stored = read(tenant, request.bucket());
      Map<String, Set<Long>> current = stored.value().orElse(Map.of());
      Map<String, Set<Long>> next = new HashMap<>();
      current.forEach((source, set) -> next.put(source, new HashSet<>(set)));
      added.forEach((source, set) -> next.computeIfAbsent(source, _ -> new HashSet<>()).addAll(set));
      next.forEach((source, set) -> set.removeAll(removed.getOrDefault(source, Set.of())));
      next.values().removeIf(Set::isEmpty);
      if (next.equals(current)) {
        return RecordUpdater.Plan.unchanged(EmptyAnswer.OK);
      }
      if (next.values().stream().mapToInt(Set::size).sum() > MAX_PER_BUCKET) {
        throw Failure.badRequest("a tenant can have about a million import receipts: import into another tenant");
      }
      if (!current.keySet().containsAll(next.keySet())) {
        requireRoomForSources(tenant, next.keySet());
      }
      return new RecordUpdater.Plan<>(EmptyAnswer.OK, List.of(stored.replace(next, "", EntryLifetime.UNTIL_REPLACED)),
          RecordUpdater.authorizedBy(call, tenant));
    });
  }

  private void requireRoomForSources(int tenant, Set<String> sources) throws Failure, TenantClosedException {
    Set<String> all = new HashSet<>(sources);
    for (int bucket = 0; bucket < ImportReceiptsRequest.BUCKETS; bucket++) {
      read(tenant, bucket).value().ifPresent(receipts -> all.addAll(receipts.keySet()));
    }
    if (all.size() > MAX_SOURCES) {
      throw Failure.badRequest("a tenant can have " + MAX_SOURCES + " import sources: import into another tenant");
    }
  }

  private StoredRecord<Map<String, Set<Long>>> read(int tenant, int bucket) throws Failure, TenantClosedException {
    if (bucket < 0 || bucket >= ImportReceiptsRequest.BUCKETS) {
      throw Failure.badRequest("the bucket must be 0 to " + (ImportReceiptsRequest.BUCKETS - 1));
    }
    if (tenant != 0) {
      TenantClosedException.requireKeys(Objects.requireNonNull(store.state().tenants().get(tenant)).state());
    }
    return store.metadata().read(tenant, RecordKind.IMPORT_RECEIPTS, Integer.toString(bucket));
  }

  private static Map<String, Set<Long>> parse(Map<String, List<String>> receipts, int bucket) throws Failure {
    Map<String, Set<Long>> parsed = new HashMap<>();
    for (Map.Entry<String, List<String>> source : receipts.entrySet()) {
      if (source.getKey().isEmpty() || source.getKey().getBytes(UTF_8).length > MAX_SOURCE_BYTES) {
        throw Failure.badRequest("the name of an import source must have 1 to " + MAX_SOURCE_BYTES + " bytes");
      }
      if (!source.getValue().stream()
          .allMatch(each -> FINGERPRINT.matcher(each).matches() && ImportReceiptsRequest.bucketOf(each) == bucket)) {
        throw Failure.badRequest("a fingerprint must be 16 lowercase hexadecimal digits, starting with its bucket");
      }
      parsed.put(source.getKey(),
          source.getValue().stream().map(HexFormat::fromHexDigitsToLong).collect(Collectors.toSet()));
    }
    return parsed;
  }
}
