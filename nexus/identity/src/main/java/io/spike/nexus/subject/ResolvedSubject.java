package io.spike.nexus.subject;

import io.spike.api.AuditGap;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.CiService;
import io.spike.store.audit.AccessRecord;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The logins and SPIFFE IDs that a name stands for, and what is not known about it. Only its resolver changes it. */
public final class ResolvedSubject {
  /** @param isCovered whether the block of an earlier login of the subject also holds for this one */
  public record Login(IssuerScopedName name, boolean isCovered) {}

  private final Set<SpiffeId> ids = new LinkedHashSet<>();
  /** By their names in lower case. */
  private final Map<String, Login> logins = new LinkedHashMap<>();
  private final Set<AuditGap> gaps = new LinkedHashSet<>();
  private final Set<AuditGap> gapsInFutureLogins = new LinkedHashSet<>();
  private String nameAtAnyIssuer = "";
  private String obstacle = "";

  ResolvedSubject() {}

  /** The IDs of which every credential is the subject's. The one that grants name comes first. */
  public List<SpiffeId> ids() {
    return List.copyOf(ids);
  }

  /** The name of a CI project stands for the logins of all its jobs. */
  public List<Login> logins() {
    return List.copyOf(logins.values());
  }

  /** Why it may have further logins or IDs. */
  public List<AuditGap> gaps() {
    return Stream.concat(gaps.stream(), gapsInFutureLogins.stream()).toList();
  }

  /** The gaps that a search of the audit records would not report by itself. */
  public List<AuditGap> gapsInName() {
    return gaps.stream().filter(gap -> !gap.reason().equals(AuditGap.TENANT_SEALED)).toList();
  }

  /** Why it cannot be blocked, or have its tokens revoked; empty if it can. */
  public String obstacle() {
    return obstacle;
  }

  /** The address or service account that selects records at every issuer, also a deleted one; otherwise empty. */
  String nameAtAnyIssuer() {
    return nameAtAnyIssuer;
  }

  public boolean hasId(String id) {
    return ids.stream().anyMatch(each -> each.toString().equals(id));
  }

  /** For a login as records show it. Ignores case, as a block does. */
  public boolean hasLogin(String login) {
    int start = login.indexOf(':') + 1;
    return start > 0 && CiService.namesOf(login.substring(start)).stream().anyMatch(
        name -> (!name.isEmpty() && name.equalsIgnoreCase(nameAtAnyIssuer))
            || logins.containsKey((login.substring(0, start) + name).toLowerCase(Locale.ROOT)));
  }

  /** Whether the subject made a request, or presented the token for it. */
  public boolean isCallerOf(AccessRecord access) {
    return hasId(access.actor()) || hasId(access.presenter()) || hasLogin(access.login());
  }

  void add(SpiffeId id) {
    ids.add(id);
  }

  /** Returns false if it had this login already. */
  boolean add(IssuerScopedName login, boolean isCovered) {
    return logins.putIfAbsent(login.toString().toLowerCase(Locale.ROOT), new Login(login, isCovered)) == null;
  }

  void addGap(String reason, String tenant, String message) {
    gaps.add(new AuditGap(reason, tenant, message));
  }

  /** It matters to a block, but hides no record. */
  void addGapInFutureLogins(String tenant, String message) {
    gapsInFutureLogins.add(new AuditGap(AuditGap.IDENTITY_UNKNOWN, tenant, message));
  }

  void setNameAtAnyIssuer(String name) {
    nameAtAnyIssuer = name;
  }

  void setObstacle(String reason) {
    obstacle = reason;
  }
}
