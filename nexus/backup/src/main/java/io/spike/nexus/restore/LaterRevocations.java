package io.spike.nexus.restore;

import io.spike.store.EventStore;
import io.spike.store.UndoneKeyChanges;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.Policy;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Mutation;
import io.spike.store.restore.Rollback;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Finds the access that a restore to an earlier point would give back. Use once. */
public final class LaterRevocations {

  private static final int SYSTEM = 0;

  private final Rollback rollback;
  private final EventStore latest;
  private final EventStore earlier;
  private final Instant now;
  private final List<Revocation> found = new ArrayList<>();
  private final Map<Integer, List<Header>> unreadableRecords = new TreeMap<>();

  private LaterRevocations(Rollback rollback, Instant now) {
    this.rollback = rollback;
    this.latest = rollback.latest();
    this.earlier = rollback.earlier();
    this.now = now;
  }

  /**
   * In the order in which to repair them: tenants last, because a sealed one accepts nothing.
   *
   * @param isExcepted selects the sequences of entries to disregard
   */
  public static List<Revocation> find(Rollback rollback, LongPredicate isExcepted, Instant now) {
    return new LaterRevocations(rollback, now).find(isExcepted);
  }

  private List<Revocation> find(LongPredicate isExcepted) {
    for (List<Header> stream : rollback.laterStreams(kind -> comparisonOf(kind) != null)) {
      Timeline timeline = new Timeline(stream, isExcepted);
      if (!timeline.included().isEmpty()) {
        Objects.requireNonNull(comparisonOf(stream.getFirst().kind())).accept(timeline);
      }
    }
    unreadableRecords.values()
        .forEach(entries -> addUnreadable("records (such as tokens, secret IDs, groups or bindings)", entries));
    found.sort(Comparator.comparing((Revocation each) -> each.entry().kind() == EntryKind.TENANT_CHANGED)
        .thenComparingLong(each -> each.entry().sequence()));
    return found;
  }

  /** The same for all kinds of one subject; null for those that take no access away. */
  private @Nullable Consumer<Timeline> comparisonOf(EntryKind kind) {
    return switch (kind) {
      case POLICY_WRITTEN, POLICY_DELETED -> this::comparePolicy;
      case ISSUER_WRITTEN, ISSUER_DELETED -> this::compareIssuer;
      case NOTE_WRITTEN, PERMISSION_NOTE_WRITTEN -> this::compareRecord;
      case TENANT_CHANGED, TENANT_KEY_ROTATED, TENANT_KEYS_MOVED -> this::compareTenant;
      case ROOT_ROTATION_STARTED -> timeline -> found.add(Revocation.manual(timeline.included().getLast(),
          "root key: its rotation is undone, so the old shards work again; run 'spike operator rotate root'"));
      // LaterErasures keeps these in force.
      case TENANT_ERASED, TENANT_KEYS_ERASED, TENANT_PAYLOADS_ERASED, TENANT_ERASURE_CERTIFIED, SECRET_DESTROYED,
          SECRET_DESTROYED_BY_ENTRY, SECRET_PRUNED, LOG_COMPACTED ->
        null;
      // UndoneKeyChanges lists these.
      case TENANT_CREATED, CIPHER_KEY_IMPORTED, CIPHER_KEY_ROTATED -> null;
      // The restored cluster continues a rotation that had started.
      case SHARDS_DISTRIBUTED, KEYS_REWRAPPED, ROOT_ROTATION_CLOSED, PAYLOADS_ENCRYPTED_ANEW, TENANT_KEY_RETIRED ->
        null;
      // Data and limits are what a restore is meant to undo.
      case SECRET_WRITTEN, SECRET_DELETED, SECRET_UNDELETED, SECRET_IMPORTED, SCOPE_LIMITED, SCOPE_COUNTED,
          RETENTION_CHANGED, RETENTION_CHANGED_KEEPING_SUMMARY, STORAGE_CONFIGURED ->
        null;
      case INITIALIZED, FEATURE_LEVEL_RAISED, SEALED, UNSEALED, RECOVERY_SHARDS_GIVEN, MEMBER_CHANGED, EPOCH_STARTED,
          FROZEN, UNFROZEN, HOLDER_SHARDS_STORED,
          ACCESS_DENIED, ACCESS_DENIED_BY_NODE, ACCESS_RECORDED, ACCESS_BATCH, RECORDS_REMOVED, CHECKPOINTED,
          STATE_ROOT_RECORDED, NODE_ERASED ->
        null;
    };
  }

  private void comparePolicy(Timeline timeline) {
    int tenant = timeline.tenant();
    Header last = timeline.included().getLast();
    Policy head = earlier.log().policy(tenant, last.stream()).filter(Policy::isActive).orElse(null);
    if (head == null) {
      return;
    }
    if (last.kind() == EntryKind.POLICY_DELETED) {
      addDeletion("policy", head.lastSequence(), last, new PolicyCommand.DeletePolicy(OptionalLong.empty()));
    } else if (rollback.whyUnreadable(tenant).isPresent()) {
      addUnreadable("policy", timeline.included());
    } else {
      comparePolicyText(Rollback.nameAt(earlier, head.lastSequence()), timeline.included());
    }
  }

  private void comparePolicyText(String name, List<Header> changes) {
    Header last = changes.getLast();
    int tenant = last.tenant();
    String label = "policy " + name + " of " + rollback.describeTenant(tenant);
    ActivePolicy before = earlier.policies().activePolicies(tenant).policy(name).orElse(null);
    if (before == null || !now.isBefore(Objects.requireNonNullElse(before.text().period().end(), Instant.MAX))) {
      return;
    }
    Function<Header, Optional<ActivePolicy>> policyAfter = entry -> entry.kind() == EntryKind.POLICY_DELETED
        ? Optional.empty()
        : latest.policies().version(tenant, name, entry.version(), entry.sequence());
    ActivePolicy after = policyAfter.apply(last).orElse(null);
    Optional<Header> deletion = changes.stream().filter(entry -> entry.kind() == EntryKind.POLICY_DELETED).findFirst();
    // Another policy that reuses the name does not give the deleted access back.
    if (deletion.isPresent() && after != null && !after.covers(before.text()) && !before.covers(after.text())) {
      addDeletion("policy", earlier.log().policy(tenant, last.stream()).orElseThrow().lastSequence(), deletion.get(),
          new PolicyCommand.DeletePolicy(OptionalLong.empty()));
      return;
    }
    Regrants.find(label + ": ", before, changes, policyAfter, (one, other) -> one.covers(other.text()))
        .ifPresent(found::add);
    if (after != null && after.covers(before.text())) {
      return;
    }
    if (after == null || !before.covers(after.text())) {
      found.add(Revocation.manual(last, label + ": changed, and not provably only narrowed"));
      return;
    }
    PolicyText text = after.text();
    found.add(new Revocation(last, label + ": narrowed", writer -> {
      writer.requireFeatureLevel(text.minFeatureLevel());
      writer.write(tenant, last, Mutation.of(name, new PolicyCommand.WritePolicy(OptionalLong.empty()), text.encode()));
    }));
  }

  private void compareIssuer(Timeline timeline) {
    Header last = timeline.included().getLast();
    IssuerHead head = earlier.log().issuer(last.tenant(), last.stream());
    if (!head.exists()) {
      return;
    }
    if (last.kind() == EntryKind.ISSUER_DELETED) {
      if (rollback.whyUnreadable(last.tenant()).isEmpty()) {
        found.addAll(new IssuerRevocations(rollback, timeline, head).findBlocks());
      }
      addDeletion("issuer", head.lastSequence(), last, new IssuerCommand.DeleteIssuer());
    } else if (rollback.whyUnreadable(last.tenant()).isPresent()) {
      addUnreadable("issuer (roles, keys or login blocks)", timeline.included());
    } else {
      found.addAll(new IssuerRevocations(rollback, timeline, head).find());
    }
  }

  private void compareRecord(Timeline timeline) {
    if (rollback.whyUnreadable(timeline.tenant()).isPresent()) {
      unreadableRecords.computeIfAbsent(timeline.tenant(), _ -> new ArrayList<>()).addAll(timeline.included());
    } else {
      found.addAll(new RecordRevocations(rollback, timeline, now).find());
    }
  }

  private void compareTenant(Timeline timeline) {
    Tenant before = earlier.log().tenant(timeline.entries().getFirst().stream()).orElse(null);
    if (before == null || !rollback.keepsTenant(before.number())) {
      return;
    }
    String label = rollback.describeTenant(before.number()) + ": ";
    Map<TenantSetting, Optional<Revocation>> bySetting = new EnumMap<>(TenantSetting.class);
    for (Header entry : timeline.included()) {
      if (latest.log().requireEntry(entry.sequence()).event() instanceof TenantEvent.TenantChanged changed) {
        changed.changes().values().forEach((setting, value) -> bySetting.put(setting,
            describeRestriction(setting, before.settings().get(setting), value).map(text -> repeating(entry,
                label + text,
                writer -> writer.write(SYSTEM, entry, Mutation.of(earlier.tenants().name(before.number()).orElseThrow(),
                    new TenantEvent.TenantChanged(before.number(), TenantSettings.of(setting, value))))))));
      } else {
        found.add(Revocation.manual(entry, label + (entry.kind() == EntryKind.TENANT_KEY_ROTATED
            ? "its key rotation is undone; run 'spike operator rotate tenant'"
            : "its change of key holders is undone, so " + (before.hasTenantHeldKey()
                ? "it needs their shards of that time"
                : "the root key alone decrypts it"))));
      }
    }
    bySetting.values().forEach(revocation -> revocation.ifPresent(found::add));
    for (TenantSetting setting : bySetting.keySet()) {
      Regrants.find(label, before.settings().get(setting),
          timeline.included().stream().filter(entry -> valueSetBy(entry, setting).isPresent()).toList(),
          entry -> valueSetBy(entry, setting), (one, other) -> describeRestriction(setting, other, one).isEmpty())
          .ifPresent(found::add);
    }
  }

  private Optional<Long> valueSetBy(Header entry, TenantSetting setting) {
    return latest.log().requireEntry(entry.sequence()).event() instanceof TenantEvent.TenantChanged changed
        ? Optional.ofNullable(changed.changes().values().get(setting))
        : Optional.empty();
  }

  private Optional<String> describeRestriction(TenantSetting setting, long before, long after) {
    return switch (setting) {
      case SUSPENDED -> Optional.of("suspended").filter(_ -> after > before);
      case SEALED -> Optional.of("sealed").filter(_ -> after > before);
      case CLOSED_TO_OPERATOR -> Optional.of("closed to operators").filter(_ -> after > before);
      case GRANTED_UNTIL ->
        Optional.of("grant to operators ended or shortened")
            .filter(_ -> after < before && before > rollback.backupTime());
      case MAX_SECRETS, MAX_VERSIONS, MAX_BYTES, MAX_POLICIES, MAX_VALUE_BYTES, MAX_REQUESTS, MAX_STORED_BYTES,
          RECORDING ->
        Optional.empty();
    };
  }

  private void addDeletion(String kind, long keptEntry, Header deletion, Command command) {
    int tenant = deletion.tenant();
    String name = Rollback.whyUnreadable(earlier, tenant).isPresent()
        ? "(name encrypted)"
        : Rollback.nameAt(earlier, keptEntry);
    found.add(repeating(deletion, kind + " " + name + " of " + rollback.describeTenant(tenant) + ": deleted",
        writer -> writer.write(tenant, deletion, Mutation.of(name, command))));
  }

  /** For a change that is not encrypted, so that only the earlier store needs keys. */
  private Revocation repeating(Header entry, String text, Revocation.Repair repair) {
    return Rollback.whyUnreadable(earlier, entry.tenant()).map(why -> Revocation.manual(entry, text + "; " + why))
        .orElseGet(() -> new Revocation(entry, text, repair));
  }

  private void addUnreadable(String kind, List<Header> entries) {
    Header first = Collections.min(entries, Comparator.comparingLong(Header::sequence));
    Header last = Collections.max(entries, Comparator.comparingLong(Header::sequence));
    found.add(Revocation.manual(first, kind + " of " + rollback.describeTenant(first.tenant()) + ": "
        + (entries.size() == 1
            ? "unreadable change"
            : entries.size() + " unreadable changes up to " + UndoneKeyChanges.when(last))
        + "; " + rollback.whyUnreadable(first.tenant()).orElseThrow()));
  }
}
