package io.spike.nexus.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ErrorCode;
import io.spike.api.Limits;
import io.spike.api.SecretAttributes;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.policy.Policies;
import io.spike.nexus.policy.PolicyDraft;
import io.spike.nexus.secret.ImportedVersion;
import io.spike.nexus.secret.SecretImport;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.tenant.OperatorLockout;
import io.spike.nexus.tenant.ScopeLimits;
import io.spike.nexus.tenant.TenantChange;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.transit.TransitKeyImport;
import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.move.ExportSource;
import io.spike.store.move.MovedControls;
import io.spike.store.move.MovedPolicy;
import io.spike.store.move.MovedSecret;
import io.spike.store.move.MovedTransitKey;
import io.spike.store.move.TenantChunk;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Permission;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Imports a tenant from another cluster's export file, chunk by chunk. Existing data is never changed, so any chunk can
 * be repeated, and an interrupted import is resumed by starting over. Thread-safe.
 */
public final class TenantImport {

  private static final int SYSTEM = 0;
  /** The start of an ID, or of an alternative of an ID pattern, that spells out one trust domain or a group of them. */
  private static final Pattern TRUST_DOMAINS = Pattern
      .compile("(?i)spiffe://(?:\\((?:\\?:)?)?([a-z0-9_.|-]+)\\)?[/$]");
  private static final byte[] NO_VALUES = "null".getBytes(UTF_8);

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final SecretImport secretImport;
  private final TransitKeyImport transitImport;
  private final Policies policies;
  private final TenantLifecycle tenants;
  private final Predicate<byte[]> isValidValuesJson;
  private final Predicate<String> isTrustedDomain;

  /**
   * @param isValidValuesJson whether bytes are values of a secret in their stored form
   * @param isTrustedDomain whether this node has the bundle of a trust domain
   */
  public TenantImport(EventStore store, LogReader reader, LogWriter writer, SecretImport secretImport,
      Policies policies,
      TenantLifecycle tenants, Predicate<byte[]> isValidValuesJson, Predicate<String> isTrustedDomain) {
    this.isTrustedDomain = isTrustedDomain;
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.secretImport = secretImport;
    this.transitImport = new TransitKeyImport(store, writer);
    this.policies = policies;
    this.tenants = tenants;
    this.isValidValuesJson = isValidValuesJson;
  }

  /** Something that was not imported unchanged, and why. */
  public record Loss(String item, String reason) {}

  /**
   * The result of importing a chunk.
   *
   * @param number the chunk number, from 0
   * @param history a page of the tenant's history in the source cluster, empty for none; not copied
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record ChunkResult(ExportSource origin, long number, boolean last, Count versions, Count policies,
      List<Loss> losses,
      List<String> warnings, byte[] history) {}

  /** How many items were imported, and how many already existed. */
  public record Count(long imported, long existing) {}

  /**
   * Imports one chunk.
   *
   * @param logKey the source cluster's public log key, which must have signed it; empty for any
   * @param dryRun whether to report what would be done without changing anything
   */
  public Result<ChunkResult> importChunk(Call call, byte[] encrypted, String logKey, boolean dryRun) throws Exception {
    try (TenantChunk chunk = decrypt(encrypted)) {
      if (!logKey.isEmpty() && !logKey.equals(chunk.source().logKey())) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS,
            "the export chunk is signed by a different log key than expected: " + chunk.source().logKey());
      }
      reader.catchUp(call.deadline());
      String name = chunk.source().tenant();
      if (!call.permissions().allows(Operation.SECRET_IMPORT, TenantRestore.representativePath("tenants/" + name + "/"),
          store.state())) {
        call.permissions().deny("the tenant is closed to operators, and there is no grant");
      }
      ChunkImport chunkImport = new ChunkImport(call, chunk, dryRun);
      chunkImport.run();
      return new Result<>(
          new ChunkResult(chunk.source(), chunk.number(), chunk.last(), chunkImport.versionCount.count(),
              chunkImport.policyCount.count(), chunkImport.losses, chunkImport.warnings, chunk.history()),
          chunkImport.position());
    }
  }

  private TenantChunk decrypt(byte[] encrypted) throws Failure {
    try {
      TenantChunk chunk = store.tenantChunks().decrypt(encrypted);
      if (!TenantPath.NAME.matcher(chunk.source().tenant()).matches()) {
        chunk.close();
        throw Failure.badRequest("the export chunk has an invalid tenant name");
      }
      return chunk;
    } catch (DecryptionException e) {
      throw Failure.badRequest("the export chunk is corrupt or was encrypted for another cluster: " + e.getMessage());
    }
  }

  private static final class Counter {
    private long imported;
    private long existing;

    void add(boolean isNew) {
      imported += isNew ? 1 : 0;
      existing += isNew ? 0 : 1;
    }

    Count count() {
      return new Count(imported, existing);
    }
  }

  /** Imports one chunk; not thread-safe. */
  private final class ChunkImport {

    private final Call call;
    private final TenantChunk chunk;
    private final boolean dryRun;
    private final String tenantPrefix;
    private final Counter versionCount = new Counter();
    private final Counter policyCount = new Counter();
    private final List<Loss> losses = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private LogPosition lastWritePosition = store.state().position();

    ChunkImport(Call call, TenantChunk chunk, boolean dryRun) {
      this.call = call;
      this.chunk = chunk;
      this.dryRun = dryRun;
      this.tenantPrefix = "tenants/" + chunk.source().tenant() + "/";
    }

    LogPosition position() {
      return lastWritePosition;
    }

    void run() throws Exception {
      String name = chunk.source().tenant();
      Optional<Integer> tenantNumber = store.tenants().number(name);
      if (tenantNumber.isEmpty() && !dryRun) {
        lastWritePosition = tenants
            .create(call, name, new TenantChange(TenantSettings.NONE, chunk.description().tenantClass(),
                chunk.description().labels()))
            .position();
        tenantNumber = store.tenants().number(name);
      }
      Tenant record = tenantNumber.map(store.state().tenants()::get).orElse(null);
      if (record != null) {
        TenantClosedException.requireKeys(record.state());
      }
      importMetadata(tenantNumber, RecordKind.TENANT_DEFAULTS.name(), chunk.metadata(), "tenant-wide secret settings");
      for (MovedSecret secret : chunk.secrets()) {
        importSecret(tenantNumber, secret);
      }
      for (MovedTransitKey key : chunk.transitKeys()) {
        transitImport.importKey(call, stepRequestId("transit/" + key.name()), tenantNumber, key, dryRun)
            .ifPresent(reason -> losses.add(new Loss("transit key " + key.name(), reason)));
        lastWritePosition = store.state().position();
      }
      for (MovedPolicy policy : chunk.policies()) {
        importPolicy(tenantNumber, policy);
      }
      if (chunk.controls().hasTenantHeldKey() && (record == null || !record.hasTenantHeldKey())) {
        losses.add(ExportOmissions.TENANT_HELD_KEY_LOSS);
      }
      if (record != null) {
        importDescription(record);
        importRetention(record);
        importSettings(record.number());
      }
      importScopeLimits(tenantNumber);
    }

    private void importSecret(Optional<Integer> tenant, MovedSecret secret) throws Exception {
      String fullPath = tenantPrefix + secret.path();
      if (secret.path().isEmpty() || SecretPaths.validationError(fullPath) != null) {
        losses.add(new Loss("a secret", "its path is invalid"));
        return;
      }
      MetadataFields fields;
      try {
        fields = MetadataFields.decode(secret.metadata());
      } catch (DecryptionException _) {
        losses.add(new Loss("secret " + fullPath, "this version cannot read its metadata"));
        return;
      }
      if (fields.rotation().isPresent() && !dryRun) {
        writer.awaitFeatureLevel(FeatureLevel.ROTATION_RULES, call.deadline());
      }
      SecretAttributes attributes = fields.attributes();
      if (!attributes.equals(SecretAttributes.NONE) && !dryRun) {
        writer.awaitFeatureLevel(FeatureLevel.SECRET_ATTRIBUTES, call.deadline());
      }
      if (tenant.isPresent() && hasDifferentTypeOrBinding(tenant.get(), secret.path(), attributes)) {
        losses.add(new Loss("secret " + fullPath, "it has a different type or SPIFFE ID in this cluster"));
        return;
      }
      checkTrustDomain("secret " + fullPath, attributes.spiffeId());
      importMetadata(tenant, RecordKind.SECRET_METADATA.name(secret.path()), secret.metadata(),
          "metadata of " + fullPath);
      for (MovedSecret.Version version : secret.versions()) {
        try {
          versionCount.add(importVersion(tenant, secret, fullPath, version));
        } catch (Failure e) {
          if (e.code() != ErrorCode.ENTITY_EXISTS && e.code() != ErrorCode.API_BAD_REQUEST) {
            throw e;
          }
          // Later ones would be refused for the same reason, or leave a gap that this one could never fill.
          losses.add(new Loss("secret " + fullPath + ", version " + version.number() + " and later",
              String.valueOf(e.getMessage())));
          return;
        }
      }
    }

    /** Neither the imported nor the existing values may come under the other side's type or binding. */
    private boolean hasDifferentTypeOrBinding(int tenant, String path, SecretAttributes imported)
        throws DecryptionException {
      long sequence = store.metadata().sequence(tenant, RecordKind.SECRET_METADATA.name(path));
      if (sequence == 0) {
        return store.secrets().find(tenant, path).isPresent() && !SecretAttributes.NONE.hasConsumerOf(imported);
      }
      SecretAttributes local = MetadataFields.decode(store.metadata().readContent(sequence)).attributes();
      return !local.hasConsumerOf(imported);
    }

    private boolean importVersion(Optional<Integer> tenant, MovedSecret secret, String fullPath,
        MovedSecret.Version version)
        throws Exception {
      byte[] json = version.value().orElse(NO_VALUES);
      if (json.length > Limits.MAX_VALUE_BYTES || !isValidValuesJson.test(json)) {
        throw Failure.badRequest("the secret's values are malformed or exceed the size limit");
      }
      ExportSource origin = chunk.source();
      ImportedVersion imported = new ImportedVersion(TenantPath.parse(fullPath), version.number(), json,
          Clocks.instant(version.created()), Clocks.instant(secret.created()), secret.maxVersions(), version.state(),
          "entry " + new LogPosition(origin.position().clusterEpoch(), version.sequence()) + " of the log "
              + origin.logKey().substring(0, origin.logKey().indexOf('+'))
              + (version.author().isEmpty() ? "" : ", by " + version.author()));
      if (dryRun || tenant.isEmpty()) {
        return tenant.isEmpty() || !secretImport.isImported(tenant.get(), imported);
      }
      try {
        Result<Boolean> result = secretImport.importVersion(call, stepRequestId(fullPath + "/" + version.number()),
            tenant.get(),
            imported);
        lastWritePosition = result.position();
        return result.value();
      } catch (RefusedException e) {
        if (e.refusal() instanceof Refusal.VersionConflict(long highest)) {
          throw Failure.of(ErrorCode.ENTITY_EXISTS,
              "version " + highest + " was written in this cluster during the import, so later versions cannot be "
                  + "imported");
        }
        throw e;
      }
    }

    private String stepRequestId(String what) {
      return call.requestId() + "/" + what;
    }

    /** Existing metadata is kept. */
    private void importMetadata(Optional<Integer> tenant, String name, byte[] metadata, String what) throws Exception {
      if (metadata.length == 0 || tenant.isEmpty() || dryRun) {
        return;
      }
      if (store.metadata().sequence(tenant.get(), name) == 0) {
        try {
          lastWritePosition = writer.write(call, stepRequestId("terms/" + name), tenant.get(),
              List.of(Mutation.of(name, new MetadataCommand.WriteMetadata(0), metadata))).position();
          return;
        } catch (RefusedException e) {
          if (!(e.refusal() instanceof Refusal.VersionConflict)) {
            throw e;
          }
        }
      } else if (Arrays.equals(metadata,
          store.metadata().readContent(store.metadata().sequence(tenant.get(), name)))) {
        return;
      }
      losses.add(new Loss(what, "this cluster already has different settings, which are kept"));
    }

    private void importPolicy(Optional<Integer> tenant, MovedPolicy policy) throws Exception {
      Optional<ActivePolicy> local = tenant
          .flatMap(number -> store.policies().activePolicies(number).policy(policy.name()));
      PolicyDraft draft = new PolicyDraft(policy.name(), policy.text().spiffeIdPattern(), policy.text().pathPattern(),
          policy.text().permissions().stream().map(Permission::wireName).toList());
      String error = tenant.filter(number -> OperatorLockout.isClosedToOperators(store.state(), number)).isPresent()
          ? OperatorLockout.POLICY_WRITE_DENIED
          : draft.validationError();
      if (local.isPresent() && local.get().text().equals(policy.text())) {
        policyCount.add(false);
      } else if (local.isPresent() || error != null) {
        losses.add(new Loss("policy " + policy.name(),
            error != null ? error : "a different policy with this name already exists in this cluster"));
        return;
      } else {
        if (!dryRun) {
          lastWritePosition = policies.putForTenant(call, chunk.source().tenant(), draft, OptionalLong.of(0));
        }
        policyCount.add(true);
      }
      IssuerScopedName.ofGrantee(policy.text().spiffeIdPattern()).ifPresentOrElse(
          group -> warnings
              .add("policy " + policy.name() + " grants to a group of the issuer " + group.qualifiedIssuer()
                  + "; check that this cluster's issuer of that name has the same provider"),
          () -> checkTrustDomain("policy " + policy.name(), policy.text().spiffeIdPattern()));
    }

    private void checkTrustDomain(String what, String idOrPattern) {
      TRUST_DOMAINS.matcher(idOrPattern.replaceAll("\\\\([./-])", "$1").replace("[.]", ".")).results()
          .flatMap(id -> Arrays.stream(id.group(1).toLowerCase(Locale.ROOT).split("\\|"))).distinct()
          .filter(domain -> !domain.isEmpty() && !isTrustedDomain.test(domain))
          .forEach(domain -> warnings.add(what + " names the trust domain " + domain
              + ", whose SVIDs this cluster does not accept; change its SPIFFE ID, or federate with that trust domain"));
    }

    /** Adds the class and the labels that a tenant which existed before the import lacks. */
    private void importDescription(Tenant record) throws Exception {
      TenantDescription exported = chunk.description();
      if (exported.equals(TenantDescription.NONE)) {
        return;
      }
      TenantDescription local = store.tenants().describe(record);
      String tenantClass = local.tenantClass().isEmpty() ? exported.tenantClass() : local.tenantClass();
      if (!exported.tenantClass().isEmpty() && !exported.tenantClass().equals(tenantClass)) {
        losses.add(conflict("class", tenantClass, exported.tenantClass()));
      }
      Map<String, String> labels = new TreeMap<>(local.labels());
      exported.labels().forEach((name, value) -> {
        String kept = labels.putIfAbsent(name, value);
        if (kept != null && !kept.equals(value)) {
          losses.add(conflict("label " + name, kept, value));
        }
      });
      if (!dryRun && !local.equals(new TenantDescription(tenantClass, labels))) {
        lastWritePosition = tenants
            .change(call, chunk.source().tenant(), new TenantChange(TenantSettings.NONE, tenantClass, labels))
            .position();
      }
    }

    private void importRetention(Tenant record) throws Exception {
      int tenant = record.number();
      MovedControls exported = chunk.controls();
      RetentionState local = store.log().retention(tenant);
      if ((exported.accessDays() == 0 && exported.denialDays() == 0)
          || (local.accessDays() == exported.accessDays() && local.denialDays() == exported.denialDays())) {
        return;
      }
      if (local.lastSequence() != 0) {
        losses.add(
            conflict("audit retention in days (access records/denials)", local.accessDays() + "/" + local.denialDays(),
                exported.accessDays() + "/" + exported.denialDays()));
      } else if (wouldExpireRecords(record, exported)) {
        losses.add(
            new Loss("audit retention",
                "it would remove older audit records of the tenant in this cluster; to apply it, run 'spike "
                    + "audit retention'"));
      } else if (!dryRun) {
        lastWritePosition = writer
            .write(call, stepRequestId("retention"), tenant, List.of(Mutation.of(chunk.source().tenant(),
                new AuditEvent.RetentionChanged(exported.accessDays(), exported.denialDays()))))
            .position();
      }
    }

    private boolean wouldExpireRecords(Tenant record, MovedControls exported) {
      long now = Math.max(store.state().logTime(), Clocks.nanos(InstantSource.system()));
      long age = Duration.ofNanos(now - record.created()).toDays();
      return LongStream.of(exported.accessDays(), exported.denialDays()).anyMatch(days -> days > 0 && days <= age);
    }

    private static Loss conflict(String what, Object local, Object exported) {
      return new Loss(what, "the file has " + exported + ", but the existing value " + local + " is kept");
    }

    /** Existing settings are kept. */
    private void importSettings(int tenant) throws Exception {
      Tenant record = store.state().tenants().get(tenant);
      TenantSettings missing = missingSettings(record == null ? chunk.settings() : record.settings(), chunk.settings(),
          "");
      if (!dryRun && !missing.values().isEmpty()) {
        lastWritePosition = writer
            .write(call, stepRequestId("settings"), SYSTEM, List.of(Mutation.of(chunk.source().tenant(),
                new TenantEvent.TenantChanged(tenant, missing))))
            .position();
      }
    }

    /** Likewise for the tenant's scopes. */
    private void importScopeLimits(Optional<Integer> tenant) throws Exception {
      if (chunk.scopes().isEmpty()) {
        return;
      }
      Map<String, TenantSettings> local = ScopeLimits
          .limitsByFolder(tenant.map(store.scopes()::list).orElse(List.of()));
      for (Map.Entry<String, TenantSettings> scope : chunk.scopes().entrySet()) {
        String folder = scope.getKey();
        TenantSettings old = local.getOrDefault(folder, TenantSettings.NONE);
        TenantSettings missing = missingSettings(old, scope.getValue(), " of scope " + folder);
        if (missing.values().isEmpty()) {
          continue;
        }
        String error = ("/" + folder + "/").contains("//")
            || SecretPaths.validationError(tenantPrefix + folder + "/-") != null
                ? "it is not a valid secret path prefix"
                : old.values().isEmpty() ? ScopeLimits.capacityError(local.keySet(), "") : null;
        if (error != null) {
          losses.add(new Loss("limits of scope " + folder, error));
          continue;
        }
        local.put(folder, missing);
        if (tenant.isPresent() && !dryRun) {
          lastWritePosition = writer
              .write(call, stepRequestId("scope/" + folder), tenant.get(), List.of(Mutation.of(folder,
                  new ScopeEvent.ScopeLimited(ScopeEvent.ScopeLimited.AT_PATH, missing))))
              .position();
        }
      }
    }

    /** The wanted settings that are unset here; those with another value are reported. */
    private TenantSettings missingSettings(TenantSettings local, TenantSettings exported, String owner) {
      Map<TenantSetting, Long> missing = new EnumMap<>(TenantSetting.class);
      exported.values().forEach((setting, value) -> {
        if (!ExportOmissions.isExported(setting)) {
          // Anyone can sign a file. A grant from one would have no reason and no limit on its duration.
          losses.add(new Loss("setting " + setting.name().toLowerCase(Locale.ROOT).replace('_', ' ') + owner,
              "an import cannot set it"));
        } else if (local.get(setting) == 0) {
          missing.put(setting, value);
        } else if (local.get(setting) != value) {
          losses.add(conflict("setting " + setting.name().toLowerCase(Locale.ROOT).replace('_', ' ') + owner,
              local.get(setting), value));
        }
      });
      return new TenantSettings(missing);
    }
  }
}
