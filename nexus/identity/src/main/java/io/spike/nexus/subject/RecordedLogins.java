package io.spike.nexus.subject;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.log.ReadView;
import io.spike.store.audit.AccessRecord;
import io.spike.store.index.IndexReader;
import io.spike.store.index.IndexedRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** For each SPIFFE ID, the subject that last used it at an issuer, by the audit records. For one request; not thread-safe. */
public final class RecordedLogins {

  record Login(String id, String subject) {}

  private final ReadView view;
  private final @Nullable IndexReader indexReader;
  private final Map<Integer, Map<String, List<Login>>> byTenantAndIssuer = new HashMap<>();

  /** @param indexReader null while the audit index is unavailable */
  public RecordedLogins(ReadView view, @Nullable IndexReader indexReader) {
    this.view = view;
    this.indexReader = indexReader;
  }

  boolean isAvailable() {
    return indexReader != null;
  }

  List<Login> at(IssuerView issuer) {
    return at(issuer.qualify(""));
  }

  /** At the issuer of this login, which may be deleted. */
  List<Login> at(IssuerScopedName login) {
    return view.tenantNumber(login.tenant()).map(tenant -> in(tenant, login.qualifiedIssuer())).orElse(List.of());
  }

  /** The recorded subjects that equal a name in any letter case. Does not read the other logins. */
  List<String> spellingsOf(IssuerView issuer, String name) {
    IndexReader index = indexReader;
    Optional<Integer> tenant = view.tenantNumber(issuer.tenant());
    if (index == null || tenant.isEmpty()) {
      return List.of();
    }
    String qualifiedIssuer = issuer.qualify("").qualifiedIssuer();
    return index.idsNamed(tenant.get(), name).filter(id -> !id.isEmpty()).flatMap(id -> credentials(tenant.get(), id))
        .flatMap(access -> IssuerScopedName.parse(access.login()).stream())
        .filter(login -> login.qualifiedIssuer().equals(qualifiedIssuer)).map(IssuerScopedName::name)
        .filter(name::equalsIgnoreCase).distinct().toList();
  }

  boolean hasUsedSvid(String id, Collection<String> tenants) {
    return tenants.stream().flatMap(tenant -> view.tenantNumber(tenant).stream())
        .flatMap(number -> credentials(number, id)).anyMatch(access -> access.login().isEmpty());
  }

  /**
   * The IDs that have made requests without a login.
   *
   * @param tenant the only one to search besides the system tenant; empty for all
   */
  Stream<String> svidsIn(String tenant) {
    return tenantNumbers(tenant).flatMap(number -> in(number, "").stream()).map(Login::id).distinct();
  }

  /** Whether any record in those tenants names the ID, with or without a login. */
  boolean hasId(String id, String tenant) {
    return tenantNumbers(tenant).anyMatch(number -> credentials(number, id).findAny().isPresent());
  }

  private Stream<Integer> tenantNumbers(String tenant) {
    return tenant.isEmpty()
        ? view.state().tenants().keySet().stream()
        : Stream.of("", tenant).flatMap(name -> view.tenantNumber(name).stream());
  }

  /** @param issuer empty for SVIDs */
  private List<Login> in(int tenant, String issuer) {
    return byTenantAndIssuer.computeIfAbsent(tenant, this::read).getOrDefault(issuer, List.of());
  }

  private Map<String, List<Login>> read(int tenant) {
    Map<String, List<Login>> byIssuer = new HashMap<>();
    credentials(tenant, "").forEach(access -> {
      Optional<IssuerScopedName> login = IssuerScopedName.parse(access.login());
      byIssuer.computeIfAbsent(login.map(IssuerScopedName::qualifiedIssuer).orElse(""), _ -> new ArrayList<>())
          .add(new Login(access.actor(), login.map(IssuerScopedName::name).orElse("")));
    });
    return byIssuer;
  }

  private Stream<AccessRecord> credentials(int tenant, String id) {
    return indexReader == null
        ? Stream.empty()
        : indexReader.newestRecordPerCredential(tenant, id).stream().filter(IndexedRecord::showsCredential)
            .map(IndexedRecord::access);
  }
}
