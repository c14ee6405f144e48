package io.spike.nexus.move;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSettings;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Imports a tenant's class and labels, which are stored together but compared one by one. */
record DescriptionImport(ChunkImport run) {

  private static final String CLASS = "class";
  private static final String LABEL = "label ";

  void importAll() throws Exception {
    if (run.chunk.number() != 0 || run.tenant.isEmpty() || run.isPreparing()) {
      return;
    }
    Map<String, String> exported = itemsOf(run.chunk.description());
    Map<String, String> local = current();
    for (String what : Stream.concat(exported.keySet().stream(), local.keySet().stream()).distinct().toList()) {
      String value = exported.get(what);
      if (Objects.equals(value, local.get(what))) {
        continue;
      }
      if (provenanceOf(what, local.get(what)) == Provenance.LOCAL) {
        run.report(what,
            SettingsImport.conflict(local.getOrDefault(what, "none"), exported.getOrDefault(what, "none")));
      } else if (local.containsKey(what)) {
        run.change(what, value == null ? "remove it" : "set it to " + value, () -> write(what, value));
      } else {
        run.add(what, () -> write(what, value));
      }
    }
  }

  private Map<String, String> current() {
    return itemsOf(run.store.tenants().describe(run.tenantRecord().orElseThrow()));
  }

  private static Map<String, String> itemsOf(TenantDescription description) {
    Map<String, String> items = new TreeMap<>();
    description.labels().forEach((name, value) -> items.put(LABEL + name, value));
    if (!description.tenantClass().isEmpty()) {
      items.put(CLASS, description.tenantClass());
    }
    return items;
  }

  private Provenance provenanceOf(String what, @Nullable String value) throws DecryptionException {
    long since = 0;
    for (Header header : run.entriesBackFrom(run.tenantRecord().orElseThrow().lastSequence()).map(Entry::header)
        .filter(each -> each.kind() == EntryKind.TENANT_CHANGED && each.payload(PayloadType.VALUE).isPresent())
        .toList()) {
      if (!Objects.equals(value,
          itemsOf(TenantDescription.decode(run.store.metadata().readContent(header.sequence()))).get(what))) {
        return since == 0 ? Provenance.LOCAL : run.provenanceAt(since);
      }
      since = header.sequence();
    }
    return value == null ? Provenance.NEVER_WRITTEN : run.provenanceAt(since);
  }

  private void write(String what, @Nullable String value) throws Exception {
    Tenant tenant = run.tenantRecord().orElseThrow();
    TenantDescription old = run.store.tenants().describe(tenant);
    String tenantClass = old.tenantClass();
    Map<String, String> labels = new TreeMap<>(old.labels());
    if (what.equals(CLASS)) {
      tenantClass = Objects.requireNonNullElse(value, "");
    } else if (value == null) {
      labels.remove(what.substring(LABEL.length()));
    } else {
      labels.put(what.substring(LABEL.length()), value);
    }
    run.write(
        Mutation.of(run.chunk.source().tenant(), new TenantEvent.TenantChanged(tenant.number(), TenantSettings.NONE),
            new TenantDescription(tenantClass, labels).toPayload()));
  }
}
