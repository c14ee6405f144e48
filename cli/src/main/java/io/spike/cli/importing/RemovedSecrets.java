package io.spike.cli.importing;

import io.spike.api.AuditQuery;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.client.SpikeClient;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Finds the secrets that an earlier import wrote, that this cluster still serves, and that the source no longer lists. */
record RemovedSecrets(SpikeClient target, String tenant) {

  /** Takes and returns paths inside the tenant. */
  Set<String> find(Predicate<String> isGone) {
    String prefix = tenant.isEmpty() ? "" : "tenants/" + tenant + "/";
    Set<String> candidates = new HashSet<>();
    ListNamesRequest request = new ListNamesRequest(prefix, true, "", /* withDeleted= */ false, "", 0);
    do {
      ListNamesAnswer page = target.names(request);
      page.names().stream().map(ListNamesAnswer.Name::path)
          .filter(path -> !tenant.isEmpty() || !path.startsWith("tenants/"))
          .filter(path -> isGone.test(path.substring(prefix.length()))).forEach(candidates::add);
      request = request.next(page);
    } while (!request.after().isEmpty());
    Set<String> imported = new TreeSet<>();
    if (!candidates.isEmpty()) {
      target.audit().query(AuditQuery.builder().tenant(tenant).operation("secret import").build(), record -> {
        if (record.version() != 0 && candidates.remove(record.path()))
          imported.add(record.path().substring(prefix.length()));
        return !candidates.isEmpty();
      });
    }
    return imported;
  }
}
