package io.spike.nexus.inspect.query;

import io.spike.api.LogEntry;
import io.spike.api.Position;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.VisibleEntries;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessFrame;
import io.spike.store.audit.AccessRecord;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.StorageSettings;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.history.LoggedEntry;
import io.spike.store.index.AuditRecordExtractor;
import io.spike.store.issuer.IssuerEvent;
import io.spike.store.merkle.TreeHash;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.node.NodeEvent;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.SecretEvent;
import io.spike.store.segment.AccessBatch;
import io.spike.store.segment.LogCompacted;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSettings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts event log entries to their readable API form. Decrypts paths and actors if the keys are available, but never
 * secret values. Thread-safe.
 */
final class EntryDescriber {

  private static final Logger LOG = LoggerFactory.getLogger(EntryDescriber.class);
  /** Sinks drop duplicates by position and record number, so the tenants that share an entry must not share numbers. */
  private static final long RECORD_NUMBERS_PER_TENANT = 10_000_000_000L;

  private final EventStore store;

  EntryDescriber(EventStore store) {
    this.store = store;
  }

  /** One item for the entry, or for each visible section of a batch. */
  List<LogEntry> describe(LoggedEntry logged, VisibleEntries visible) {
    if (logged.entry().event() instanceof AccessBatch batch) {
      return logged.sections().stream().filter(visible::includes).map(section -> describe(logged, section.tenant(),
          new AuditEvent.AccessRecorded(batch.node(), section.start(), section.first(), section.last(),
              section.root())))
          .toList();
    }
    return List.of(describe(logged));
  }

  /** For an entry that is not a batch. */
  LogEntry describe(LoggedEntry logged) {
    return describe(logged, logged.header().tenant(), logged.entry().event());
  }

  private LogEntry describe(LoggedEntry logged, int tenant, Event event) {
    // Checked before and after: keys that arrive in between must not make the entry look damaged.
    boolean hadKeys = hasTenantKeys(tenant);
    LogEntry described = describeDecrypted(logged, tenant, event);
    if (!logged.sections().isEmpty() && described.accesses().isEmpty()) {
      return described.withWithheld(withheldReason(tenant, logged.hasRecords(tenant), hadKeys));
    }
    return described.unopenedPart().map(part -> described.withWithheld(withheldReason(tenant, part.kept(), hadKeys)))
        .orElse(described);
  }

  private String withheldReason(int tenant, boolean isStored, boolean hadKeys) {
    Tenant record = store.state().tenants().get(tenant);
    if (record != null && record.state() == Tenant.State.ERASED) {
      return LogEntry.ERASED;
    }
    if (!isStored) {
      return LogEntry.REMOVED;
    }
    return hadKeys && hasTenantKeys(tenant) ? LogEntry.DAMAGED : LogEntry.SEALED;
  }

  private boolean hasTenantKeys(int tenant) {
    try {
      return store.keys().isTenantLoaded(tenant);
    } catch (SealedException _) {
      return false;
    }
  }

  private LogEntry describeDecrypted(LoggedEntry logged, int tenant, Event event) {
    Header header = logged.header();
    byte[] stored = logged.bytes();
    LogEntry.Descriptor descriptor = descriptor(logged);
    return new LogEntry(new Position(header.clusterEpoch(), header.sequence()), Clocks.instant(header.logTime()),
        Clocks.instant(header.leaderTime()), Integer.toUnsignedLong(tenant),
        store.sealManager().isUnsealed() ? store.tenants().name(tenant).orElse(null) : null,
        event.kind().label(),
        header.version(), header.generation(),
        header.previousSequence(), header.ordinal(), header.commandCount(), stored.length,
        HexFormat.of().formatHex(TreeHash.leaf(stored)), summarize(event), hex(header.stream()),
        hex(header.actor()), hex(header.request()), describePayloads(logged), descriptor,
        event instanceof AuditEvent.AccessRecorded ? accesses(logged, tenant) : List.of(), "", 0,
        descriptor == null ? "" : AuditRecordExtractor.recordKind(event, descriptor.path(), descriptor.reason()));
  }

  private static List<LogEntry.Part> describePayloads(LoggedEntry logged) {
    return logged.header().payloads().stream()
        .map(info -> new LogEntry.Part(info.type().code(), Integer.toUnsignedLong(info.size()),
            HexFormat.of().formatHex(info.commitment()), logged.hasPayload(info.type())))
        .toList();
  }

  private LogEntry.@Nullable Descriptor descriptor(LoggedEntry logged) {
    if (!store.sealManager().isUnsealed()) {
      return null;
    }
    try {
      return logged.descriptor()
          .map(d -> new LogEntry.Descriptor(d.actor(), d.path(), d.policy(), d.reason(),
              d.clientAddress(), d.operation(), d.presenter(), d.login()))
          .orElse(null);
    } catch (SealedException _) {
      return null;
    } catch (IllegalStateException e) {
      // Operators use this to find damaged entries, so it must not stop at one.
      LOG.warn("{}", e.getMessage());
      return null;
    }
  }

  private List<LogEntry.Access> accesses(LoggedEntry logged, int tenant) {
    if (!hasTenantKeys(tenant)) {
      return List.of();
    }
    long offset = logged.sections().isEmpty() ? 0 : Integer.toUnsignedLong(tenant) * RECORD_NUMBERS_PER_TENANT;
    try {
      AccessFrame frame = logged.frame(tenant).orElse(null);
      List<LogEntry.Access> accesses = new ArrayList<>();
      for (int i = 0; frame != null && i < frame.records().size(); i++) {
        if (!frame.isMerged(i)) {
          accesses.add(access(offset + frame.firstNumber() + i, AccessRecord.decode(frame.records().get(i))));
        }
      }
      return accesses;
    } catch (IllegalStateException | DecryptionException e) {
      LOG.warn("{}", e.getMessage());
      return List.of();
    }
  }

  private static LogEntry.Access access(long number, AccessRecord record) {
    return new LogEntry.Access(number, Clocks.instant(record.time()), record.actor(), record.operation(),
        record.path(), record.policy(), record.address(), record.request(), record.outcome(),
        record.version(), record.count(), record.presenter(), record.login(), Clocks.instantOrNull(record.keptUntil()),
        record.count() > 1 ? Clocks.instant(record.lastTime()) : null);
  }

  private static String hex(BlindedName name) {
    ByteBuffer bytes = ByteBuffer.allocate(BlindedName.BYTES);
    name.write(bytes);
    return HexFormat.of().formatHex(bytes.array());
  }

  private static String summarize(Event event) {
    return switch (event) {
      case ClusterEvent e -> summarize(e);
      case TenantEvent e -> summarize(e);
      case SecretEvent e -> summarize(e);
      case PolicyEvent e -> summarize(e);
      case AuditEvent e -> summarize(e);
      case NodeEvent e -> summarize(e);
      case LogEvent e -> summarize(e);
      case SegmentEvent e -> summarize(e);
      case MetadataEvent _,IssuerEvent _ -> "";
      case ScopeEvent e -> summarize(e);
      default -> throw new IllegalArgumentException("cannot describe a log entry of kind " + event.kind());
    };
  }

  private static String summarize(ClusterEvent event) {
    return switch (event) {
      case ClusterEvent.Initialized e ->
        e.threshold() + " of " + e.shares() + " shards, feature level " + e.featureLevel();
      case ClusterEvent.ShardsDistributed e -> "root epoch " + Integer.toUnsignedString(e.rootEpoch());
      case ClusterEvent.FeatureLevelRaised e -> "feature level " + e.level();
      case ClusterEvent.Sealed _ -> "";
      case ClusterEvent.Unsealed e -> switch (e.source()) {
        case KEEPERS -> "from the Keepers";
        case RECOVERY_SHARDS -> "from recovery shards";
      };
      case ClusterEvent.MemberChanged e -> "node " + e.node() + (e.joins() ? " joins" : " leaves");
      case ClusterEvent.HolderShardsStored e -> "root epoch " + Integer.toUnsignedString(e.rootEpoch());
      case ClusterEvent.RecoveryShardsGiven e -> "root epoch " + Integer.toUnsignedString(e.rootEpoch());
      case ClusterEvent.RootRotationStarted e ->
        "root epoch " + Integer.toUnsignedString(e.rootEpoch()) + ", " + e.threshold()
            + " of " + e.shares() + " shards" + (e.dropsOldRecovery() ? ", drops old recovery shards" : "");
      case ClusterEvent.KeysRewrapped e ->
        "root epoch " + Integer.toUnsignedString(e.rootEpoch()) + ", keys of entries " + joinNumbers(e.entries());
      case ClusterEvent.EpochStarted e -> "cluster epoch " + e.epoch() + ", keeps entries up to " + e.lastKept();
      case ClusterEvent.Frozen _ -> "writes stop for a planned move";
      case ClusterEvent.Unfrozen e -> "ends the freeze of entry " + e.frozenSequence();
      case ClusterEvent.RootRotationClosed e -> "root epoch " + Integer.toUnsignedString(e.rootEpoch())
          + (e.dropsOldRecovery() ? ", drops old recovery shards" : "");
    };
  }

  private static String summarize(TenantEvent event) {
    return switch (event) {
      case TenantEvent.TenantCreated e -> "tenant " + Integer.toUnsignedString(e.number());
      case TenantEvent.TenantKeyRotated e -> "tenant " + Integer.toUnsignedString(e.tenant()) + ", key epoch "
          + Integer.toUnsignedString(e.epoch());
      case TenantEvent.PayloadsReencrypted e -> "tenant " + Integer.toUnsignedString(e.tenant()) + ", key epoch "
          + Integer.toUnsignedString(e.epoch()) + ", " + e.payloads().size() + " payloads up to " + e.upTo();
      case TenantEvent.TenantKeyRetired e -> "tenant " + Integer.toUnsignedString(e.tenant()) + ", key epoch "
          + Integer.toUnsignedString(e.epoch()) + ", of entry " + e.entry();
      case TenantEvent.CipherKeyImported e -> "for tenant " + Integer.toUnsignedString(e.tenant());
      case TenantEvent.TenantKeysMoved e -> "tenant " + Integer.toUnsignedString(e.tenant())
          + (e.threshold() == 0
              ? ", keys protected by the root key only"
              : ", keys protected by a tenant-held key, " + e.threshold() + " of " + e.shardCommitments().size()
                  + " shards");
      case TenantEvent.TenantErased e -> "tenant " + Integer.toUnsignedString(e.tenant());
      case TenantEvent.TenantKeysErased e ->
        "tenant " + Integer.toUnsignedString(e.tenant()) + ", of entry " + e.entry();
      case TenantEvent.TenantPayloadsErased e ->
        "tenant " + Integer.toUnsignedString(e.tenant()) + ", up to " + e.upTo();
      case TenantEvent.TenantErasureCertified e ->
        "tenant " + Integer.toUnsignedString(e.tenant()) + ", up to " + e.upTo();
      case TenantEvent.TenantChanged e ->
        "tenant " + Integer.toUnsignedString(e.tenant()) + formatSettings(e.changes());
      case TenantEvent.CipherKeyRotated e -> "tenant " + Integer.toUnsignedString(e.tenant()) + ", cipher epoch "
          + Integer.toUnsignedString(e.epoch());
    };
  }

  private static String summarize(ScopeEvent event) {
    return "scope " + event.scope() + switch (event) {
      case ScopeEvent.ScopeLimited e -> formatSettings(e.changes());
      case ScopeEvent.ScopeCounted e -> ", had " + e.use().secrets() + " secrets, " + e.use().versions()
          + " versions, " + e.use().bytes() + " bytes";
    };
  }

  private static String formatSettings(TenantSettings changes) {
    return changes.values().entrySet().stream().map(change -> ", "
        + change.getKey().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " " + change.getValue())
        .collect(Collectors.joining());
  }

  private static String summarize(SecretEvent event) {
    return switch (event) {
      case SecretEvent.SecretWritten e ->
        "keeps " + e.maxVersions() + (e.dropped().isEmpty() ? "" : ", drops " + joinNumbers(e.dropped()));
      case SecretEvent.SecretImported e -> "originally written at " + Clocks.instant(e.created()) + ", keeps "
          + e.maxVersions() + (e.dropped().isEmpty() ? "" : ", drops " + joinNumbers(e.dropped()));
      case SecretEvent.SecretDeleted e -> "versions " + joinNumbers(e.versions());
      case SecretEvent.SecretUndeleted e -> "versions " + joinNumbers(e.versions());
      case SecretEvent.ValuesRemoved e -> "versions " + joinNumbers(e.versions())
          + (e.entries().isEmpty() ? "" : ", values of entries " + joinNumbers(e.entries()));
    };
  }

  private static String summarize(PolicyEvent event) {
    return switch (event) {
      case PolicyEvent.PolicyWritten _ -> "";
      case PolicyEvent.PolicyDeleted e -> "version " + e.version();
    };
  }

  private static String summarize(AuditEvent event) {
    return switch (event) {
      case AuditEvent.AccessDenied e ->
        e.count() + (e.count() == 1 ? " call" : " calls") + (e.node().isEmpty() ? "" : " by " + e.node());
      case AuditEvent.AccessRecorded e ->
        "access records " + e.first() + " to " + e.last() + " of " + e.node() + ", started "
            + Clocks.instant(e.start());
      case AuditEvent.RetentionChanged e ->
        "access records " + formatDays(e.accessDays()) + ", denials " + formatDays(e.denialDays())
            + (e.keepsSummary() ? ", summary kept" : "");
      case AuditEvent.RecordsRemoved e ->
        e.records().name().toLowerCase(Locale.ROOT) + " of " + e.entries().size() + " entries, "
            + e.entries().getFirst()
            + " to " + e.entries().getLast();
    };
  }

  private static String summarize(SegmentEvent event) {
    return switch (event) {
      case AccessBatch e -> "access records of " + e.node();
      case StorageConfigured e when e.sizeLimit() == StorageSettings.LIMIT_NOT_CHOSEN -> "no size limit chosen yet";
      case StorageConfigured e -> (e.sizeLimit() == 0 ? "no size limit" : "size limit of " + e.sizeLimit() + " bytes")
          + (e.archives() ? ", with an archive" : "");
      case LogCompacted e -> e.step().name().toLowerCase(Locale.ROOT).replace('_', ' ')
          + (e.last() == 0 ? "" : ", entries " + e.first() + " to " + e.last());
    };
  }

  private static String formatDays(int days) {
    return days == 0 ? "forever" : days + " days";
  }

  private static String summarize(NodeEvent event) {
    return switch (event) {
      case NodeEvent.NodeErased e -> e.node() + (e.upTo() == 0 ? " must erase again" : " up to " + e.upTo());
    };
  }

  private static String summarize(LogEvent event) {
    return switch (event) {
      case LogEvent.StateRootRecorded e -> "state root of " + e.sequence() + " is " + HexFormat.of().formatHex(e.root())
          + e.scrub().map(range -> ", scrubs " + range).orElse("");
      case LogEvent.Checkpointed e -> "tree of " + e.checkpoint().lines().skip(1).findFirst().orElse("?");
    };
  }

  private static String joinNumbers(List<Long> versions) {
    return versions.isEmpty() ? "none" : versions.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }
}
