package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.access.Operation;
import io.spike.nexus.incident.ActivitySearch.Activity;
import io.spike.nexus.inspect.exposure.Exposure;
import io.spike.store.PointInTimeView;
import io.spike.store.StoredMetadata;
import io.spike.store.audit.AccessRecord;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.index.IndexedRecord;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.SecretIdCreation;
import io.spike.store.policy.Policy;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import io.spike.store.tenant.TenantPath;
import io.spike.store.transit.TransitAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Turns requests into findings, by their {@link Exposure}. For one round of a scan; not thread-safe. */
final class FindingCollector {

  private final ScanContext scan;
  private final EntryNames names;
  private final Map<Long, Finding> findings = new LinkedHashMap<>();
  private final Map<String, List<Activity>> usesByPath = new TreeMap<>();
  private final Map<Long, Finding> secretIdsByRole = new HashMap<>();

  FindingCollector(ScanContext scan) {
    this.scan = scan;
    this.names = scan.names();
  }

  /** Returns the finding to add to, which may be an earlier one of the same item. */
  private Finding keep(Finding finding) {
    return findings.computeIfAbsent(finding.id(), _ -> finding);
  }

  void add(Activity activity) {
    // An offline copy from before the period is no use of a credential in it.
    if (activity.uses().keptUntil() == 0 || activity.lastTime() >= activity.trail().since()) {
      addCredentialUse(activity);
    }
    Runnable collect = switch (Exposure.of(activity.operation())) {
      case NOTHING -> () -> {};
      case VALUES -> () -> usesByPath.computeIfAbsent(activity.access().path(), _ -> new ArrayList<>()).add(activity);
      case TENANT_EXPORT -> () -> addExport(activity);
      case TENANT_IMPORT -> () -> tenantOf(activity)
          .ifPresent(tenant -> addTransitKeys(tenant, activity.trail().origin(), activity));
      case TOKEN -> () -> addToken(activity);
      case SECRET_ID -> () -> addSecretIds(activity);
      case POLICY -> () -> addPolicy(activity);
      case ISSUER -> () -> addIssuer(activity);
      case TRANSIT -> () -> addTransitUse(activity);
      case CIPHER -> () -> addUse(Kind.CIPHER, tenantOf(activity).orElse(0), activity);
      case BACKUP -> () -> addUse(Kind.BACKUP, 0, activity);
      case ROOT_KEY -> () -> addUse(Kind.ROOT_KEY, 0, activity);
      case SHARD_HOLDERS -> () -> new HolderItems(scan).changedBy(activity.entry())
          .forEach(finding -> activity.describe(keep(finding)).addEntry(activity.entry()));
      case TENANT_SHARDS -> () -> addUse(Kind.TENANT_SHARDS,
          scan.store().tenants().number(activity.access().path()).orElse(0), activity);
    };
    collect.run();
  }

  Collection<Finding> finish() {
    usesByPath.forEach((path, uses) -> names.secretAt(path).ifPresent(secret -> {
      Map<Long, Long> entries = VersionEntries.of(secret, uses.stream().map(use -> use.access().version()).toList(),
          scan.store().log()::requireEntry);
      for (Activity use : uses) {
        Long entry = entries.get(use.access().version());
        if (entry != null) {
          use.describe(keep(Item.newFinding(Kind.SECRET, names.header(entry))).addEntry(entry));
        }
      }
    }));
    return findings.values();
  }

  private void addCredentialUse(Activity activity) {
    AccessRecord access = activity.access();
    if (activity.trail().isDirect() && activity.trail().who() instanceof Trail.Identity(String id)) {
      if (access.login().isEmpty() || id.equals(access.presenter())) {
        addTimes(keep(Item.newFinding(Kind.SVID, id)), activity, id);
      }
      if (id.equals(access.presenter())) {
        // It holds the token that it presented.
        addTimes(keep(Item.newFinding(Kind.TOKENS, access.login().isEmpty() ? access.actor() : access.login())),
            activity, id);
      }
    }
  }

  private static void addTimes(Finding finding, Activity activity, String actor) {
    finding.addOrigin(Finding.DIRECT).addUses(activity.uses().firstTime(),
        activity.lastTime(), activity.uses().count(), actor);
  }

  /** A block or a deletion ends the tokens of a JWT, and {@link Discovery} adds those of a secret ID. */
  private void addToken(Activity activity) {
    if (activity.trail().isDirect() && activity.access().login().isEmpty()) {
      activity.describe(keep(Item.newFinding(Kind.TOKENS, activity.access().actor())));
    }
  }

  private Optional<Integer> tenantOf(Activity activity) {
    IndexedRecord record = activity.uses().newestRecord();
    return (record.targetTenant().isEmpty()
        ? Optional.of(record.tenant())
        : scan.store().tenants().number(record.targetTenant())).filter(names::hasKeys);
  }

  private void addUse(Kind kind, int tenant, Activity activity) {
    activity.describe(keep(Item.newFinding(kind, tenant, "", "", 0)));
  }

  /** Anything written before the export was recorded, about a second after it, counts as exported. */
  private void addExport(Activity export) {
    Integer tenant = scan.store().tenants().number(TenantPath.tenantOfPrefix(export.access().path()))
        .filter(names::hasKeys).orElse(null);
    if (tenant == null) {
      return;
    }
    long origin = export.describe(keep(Item.newFinding(Kind.EXPORT, tenant, "", "", 0))).id();
    PointInTimeView then = scan.store().history().asOf(export.uses().newestRecord().position().sequence());
    for (String path : scan.store().secrets().paths(export.access().path(), scan.store().state())) {
      then.secret(tenant, TenantPath.parse(path).path()).stream().flatMap(secret -> secret.versions().stream())
          .filter(Secret.Version::hasValue).forEach(version -> through(origin, export)
              .describe(keep(Item.newFinding(Kind.SECRET, names.header(version.sequence())))
                  .addEntry(version.sequence())));
    }
    addTransitKeys(tenant, origin, export);
    addUse(Kind.CIPHER, tenant, through(origin, export));
  }

  private static Activity through(long origin, Activity activity) {
    Trail trail = activity.trail();
    return new Activity(new Trail(origin, trail.who(), trail.since(), trail.until()), activity.operation(),
        activity.uses());
  }

  /** The keys that the tenant had then, or got from an import. Deleted ones count, since their ciphertexts remain. */
  private void addTransitKeys(int tenant, long origin, Activity activity) {
    StoredMetadata metadata = scan.store().metadata();
    long upTo = activity.operation() == Operation.TENANT_IMPORT
        ? Long.MAX_VALUE
        : activity.uses().newestRecord().position().sequence();
    Set<String> keys = new TreeSet<>();
    for (long entry : metadata.entries(tenant, RecordKind.TRANSIT_KEY_NAMES.name(), 0)) {
      if (scan.store().log().hasPayload(entry, PayloadType.VALUE)) {
        keys.addAll(RecordKind.TRANSIT_KEY_NAMES.decode(metadata.readContent(entry)));
      }
    }
    for (String key : keys) {
      List<Long> entries = metadata.entries(tenant, RecordKind.TRANSIT_KEY.name(key), 0);
      if (entries.stream().anyMatch(entry -> entry <= upTo && (activity.operation() != Operation.TENANT_IMPORT
          || names.descriptor(entry).actor().equals(activity.access().actor())))) {
        addTransitKey(entries.getFirst(), through(origin, activity));
      }
    }
  }

  private void addTransitUse(Activity activity) {
    String path = activity.access().path();
    String name = RecordKind.TRANSIT_KEY.name(
        TransitAction.ofFullPath(path).flatMap(action -> action.keyOf(TenantPath.parse(path).path())).orElse(""));
    scan.store().tenants().number(TenantPath.tenantOfPrefix(path)).filter(names::hasKeys)
        .flatMap(tenant -> scan.store().metadata().entries(tenant, name, 0).stream().findFirst())
        .ifPresent(first -> addTransitKey(first, activity));
  }

  private void addTransitKey(long firstEntry, Activity activity) {
    activity.describe(keep(Item.newFinding(Kind.TRANSIT_KEY, names.header(firstEntry))).addEntry(firstEntry));
  }

  /** From level 6, a permanent entry names each day's creators. Below it, the entry of each creation is permanent. */
  private void addSecretIds(Activity activity) {
    Header header = activity.entry() == 0
        ? null
        : scan.store().log().entry(activity.entry()).map(Entry::header).filter(each -> !each.isTemporary())
            .orElse(null);
    if (header == null) {
      return;
    }
    DecryptedDescriptor descriptor = names.descriptor(header.sequence());
    String role = SecretIdCreation.findRole(descriptor.path(), descriptor.reason()).orElse(null);
    if (role == null) {
      return;
    }
    int slash = role.lastIndexOf('/');
    // One entry covers the creations of a day, in which the role can be replaced.
    long lastCreation = scan.store().history().sequenceAt(header.logTime() + SecretIdCreation.PERIOD.toNanos(),
        scan.store().state());
    long at = scan.store().issuers().definitionSequence(header.tenant(), role.substring(0, slash), header.sequence());
    Stream<Long> later = scan.issuers().at(at).stream().flatMap(issuer -> scan.issuers().laterEntries(issuer).stream())
        .filter(entry -> entry <= lastCreation && RecordKind.SECRET_ID_CREATOR.keyOf(descriptor.path()).isPresent());
    Set<Long> seen = new HashSet<>();
    Stream.concat(Stream.of(at), later).flatMap(entry -> scan.issuers().at(entry).stream())
        .flatMap(issuer -> WrittenRole.named(role.substring(slash + 1), issuer).filter(each -> seen.add(each.id()))
            .map(each -> new SecretIdRole(issuer, each)).stream())
        .map(each -> secretIdsByRole.computeIfAbsent(each.role().id(),
            _ -> keep(each.newFinding(scan.issuers(), names))))
        .forEach(finding -> activity.describe(finding.addEntry(header.sequence())));
  }

  /** A policy that is gone gives nothing, so it becomes an item only while it exists. */
  private void addPolicy(Activity activity) {
    if (activity.entry() != 0) {
      Header header = names.header(activity.entry());
      if (scan.store().log().policy(header.tenant(), header.stream()).filter(Policy::isActive).isPresent()) {
        activity.describe(keep(Item.newFinding(Kind.POLICY, header)).addEntry(header.sequence()));
      }
    }
  }

  private void addIssuer(Activity activity) {
    Issuer written = scan.issuers().at(activity.entry()).orElse(null);
    if (written == null) {
      return;
    }
    Header header = names.header(activity.entry());
    Optional<Issuer> before = scan.issuers().previous(written);
    if (!IssuerTrust.changedFields(written, before).isEmpty()) {
      activity.describe(keep(Item.newFinding(Kind.ISSUER, header)).addEntry(header.sequence()));
    }
    for (IssuerRole role : WrittenRole.in(written, before)) {
      Finding finding = Item.newFinding(Kind.ROLE, header.tenant(), header.stream() + role.name(), "", role.id());
      activity.describe(keep(finding).addEntry(header.sequence()));
    }
  }
}
