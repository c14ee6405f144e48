package io.spike.nexus.incident;

import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.Issuer;
import io.spike.api.WhoCanAnswer;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.inspect.access.ReaderNames;
import io.spike.nexus.inspect.access.WhoCanReport;
import io.spike.nexus.log.ReadView;
import io.spike.store.incident.Finding;
import io.spike.store.index.IndexedRecord;
import io.spike.store.policy.Permission;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds who can read a secret, and whether that may include an incident's subject. Not thread-safe. */
final class PlaceReaders {

  private final ScanContext scan;
  private final Map<Long, IncidentItem> rows;
  private final AccessRules rules;
  private final Call call;
  private final ReadView view;
  private final AccessEvaluator evaluator;
  private final ReaderNames names;
  private final Map<String, WhoCanAnswer> byPath = new HashMap<>();
  private @Nullable List<KnownIdentities.Identity> known;

  /** @param rows the incident's items, by ID */
  PlaceReaders(ScanContext scan, Map<Long, IncidentItem> rows, AccessRules rules, Call call, ReadView view) {
    this.scan = scan;
    this.rows = rows;
    this.rules = rules;
    this.call = call;
    this.view = view;
    this.evaluator = rules.evaluator(view).countingOnDemand();
    this.names = new ReaderNames(rules, call, view, scan.indexReader());
  }

  private WhoCanAnswer readersOf(String path) throws Exception {
    WhoCanAnswer readers = byPath.get(path);
    if (readers == null) {
      if (known == null) {
        known = rules.identities(call, view, scan.indexReader()).all();
      }
      readers = new WhoCanReport(scan.services().trail(), rules).query(call, path, Permission.GET, known)
          .execute(scan.indexReader(), view);
      byPath.put(path, readers);
    }
    return readers;
  }

  List<String> list(String path) throws Exception {
    return names.of(path, readersOf(path));
  }

  /** No refusal, because applications may depend on these secret IDs. */
  Optional<String> findAcceptedSecretIds(String path) throws Exception {
    WhoCanAnswer readers = readersOf(path);
    return rows.entrySet().stream().filter(each -> each.getValue().isAccepted())
        .map(each -> scan.incident().item(each.getKey()).orElseThrow())
        .filter(item -> item.kind() == Finding.Kind.SECRET_IDS && reaches(item, path, readers))
        .map(new AccessStatus(scan)::ofSecretIds).filter(status -> status.state() == State.EXPOSED).findFirst()
        .map(status -> "the subject may read it with the accepted secret IDs of " + status.name());
  }

  /** Describes the first item through which the subject may read the secret. */
  Optional<String> findSubjectsAccess(String path) throws Exception {
    WhoCanAnswer readers = readersOf(path);
    return rows.entrySet().stream()
        .filter(each -> givesAccess(scan.incident().item(each.getKey()).orElseThrow(), each.getValue(), path, readers))
        .map(Map.Entry::getValue).findFirst()
        .map(row -> "the subject may read it through " + row.kind() + " " + row.name() + "; "
            + (row.state() == State.RESOLVED ? "end that access" : "resolve item " + row.id()) + " first");
  }

  private boolean givesAccess(Item item, IncidentItem row, String path, WhoCanAnswer readers) {
    if (row.state() != State.RESOLVED) {
      return row.state() != State.REPLACED && reaches(item, path, readers);
    }
    // Any other decision says that the subject does not control the item. An accepted login or token is still its own.
    return row.isAccepted() && switch (item.kind()) {
      case LOGIN -> canLoginRead(item.finding.name(), path);
      case TOKENS -> reaches(item, path, readers) && new AccessStatus(scan).ofTokens(item).state() == State.EXPOSED;
      default -> false;
    };
  }

  private boolean reaches(Item item, String path, WhoCanAnswer readers) {
    Finding finding = item.finding;
    if (!scan.names().hasKeys(finding.tenant())) {
      return false;
    }
    return switch (item.kind()) {
      case SVID, LOGIN, TOKENS -> finding.name().startsWith("spiffe://")
          ? evaluator.isGranted(rules.callers().holderOf(SpiffeId.parse(finding.name())), AccessRequest.read(path))
          : admitsLogin(readers, IssuerScopedName.parse(finding.name()).orElseThrow());
      case SECRET_IDS -> admitsLogin(readers, SecretIdRole.of(finding, scan.issuers()).login());
      case ISSUER -> admitsRole(readers, issuerOf(finding), "");
      case ROLE -> admitsRole(readers, issuerOf(finding),
          WrittenRole.of(finding, finding.entries().last(), scan.issuers()).name());
      case POLICY -> readers.patterns().stream().map(each -> scan.names().header(each.grant().sequence()))
          .anyMatch(policy -> Item.newFinding(Finding.Kind.POLICY, policy).id() == finding.id());
      // It can forge tokens.
      case ROOT_KEY -> !HolderItems.isAboutHolder(item);
      case TENANT_SHARDS, BACKUP, EXPORT, CREDENTIAL, SECRET, COPY, TRANSIT_KEY, CIPHER, GAP -> false;
    };
  }

  private String issuerOf(Finding finding) {
    Issuer issuer = scan.issuers().at(finding.entries().last()).orElseThrow();
    return new IssuerScopedName(issuer.tenant(), issuer.name(), "").qualifiedIssuer();
  }

  /** The provider decides a person's next claims and groups, so every role of its issuer counts. */
  private boolean admitsLogin(WhoCanAnswer readers, IssuerScopedName login) {
    return admitsRole(readers, login.qualifiedIssuer(), "")
        && (scan.issuers().current(login.tenant(), login.issuer()).filter(Issuer::isAppRole).isEmpty()
            || admitsRole(readers, login.qualifiedIssuer(), login.name()));
  }

  /** @param role empty for any; a role that the caller may not see could be any too */
  private static boolean admitsRole(WhoCanAnswer readers, String issuer, String role) {
    return readers.roles().stream().anyMatch(each -> each.issuer().equals(issuer)
        && (role.isEmpty() || each.role().isEmpty() || each.role().equalsIgnoreCase(role)));
  }

  /** With the IDs that it has used, and its present groups. */
  private boolean canLoginRead(String login, String path) {
    return scan.names().tenantsIn(scan.incident().id.scope()).stream()
        .flatMap(tenant -> scan.indexReader().newestRecordPerCredential(tenant, "").stream()).map(IndexedRecord::access)
        .filter(access -> access.login().equalsIgnoreCase(login))
        .flatMap(access -> KnownIdentities.parseId(access.actor())
            .map(id -> rules.callers().ofRecord(id, access.login(), view.position().sequence())).stream())
        .anyMatch(
            caller -> caller.canAuthenticate() && evaluator.isGranted(caller.principal(), AccessRequest.read(path)));
  }
}
