package io.spike.nexus.subject;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.log.ReadView;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** For each SPIFFE ID, the subject that last used it at an issuer, by the audit records. For one request; not thread-safe. */
public final class RecordedLogins {

  record Login(String id, String subject) {}

  private final ReadView view;
  private final IndexReader indexReader;
  private final Map<String, Map<String, List<Login>>> byTenantAndIssuer = new HashMap<>();

  public RecordedLogins(ReadView view, IndexReader indexReader) {
    this.view = view;
    this.indexReader = indexReader;
  }

  List<Login> at(IssuerView issuer) {
    return byTenantAndIssuer.computeIfAbsent(issuer.tenant(), this::read).getOrDefault(issuer.toString(), List.of());
  }

  /** The recorded subjects that equal a name in any letter case. */
  List<String> spellingsOf(IssuerView issuer, String name) {
    return at(issuer).stream().map(Login::subject).filter(name::equalsIgnoreCase).distinct().toList();
  }

  boolean hasUsedSvid(String id, Collection<String> tenants) {
    return tenants.stream().flatMap(tenant -> view.tenantNumber(tenant).stream())
        .flatMap(number -> indexReader.newestRecordPerCredential(number, id).stream())
        .anyMatch(record -> record.showsCredential() && record.access().login().isEmpty());
  }

  private Map<String, List<Login>> read(String tenant) {
    Map<String, List<Login>> byIssuer = new HashMap<>();
    view.tenantNumber(tenant).stream().flatMap(number -> indexReader.newestRecordPerCredential(number, "").stream())
        .filter(IndexedRecord::showsCredential).map(IndexedRecord::access)
        .forEach(access -> IssuerScopedName.parse(access.login()).ifPresent(login -> byIssuer
            .computeIfAbsent(login.qualifiedIssuer(), _ -> new ArrayList<>())
            .add(new Login(access.actor(), login.name()))));
    return byIssuer;
  }
}
