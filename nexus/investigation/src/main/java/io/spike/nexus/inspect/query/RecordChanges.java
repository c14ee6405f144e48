package io.spike.nexus.inspect.query;

import io.spike.api.LogEntry;
import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.nexus.log.Clocks;
import io.spike.store.EventStore;
import io.spike.store.TransitKeyCatalog;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.transit.TransitKey;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes what the entries of metadata records changed, without key material or hashes of secret IDs. For one page; not thread-safe. */
final class RecordChanges {

  private static final Pattern SECRET_ID_REASON = Pattern.compile("(created|used|revoked) secret ID (\\S+)");

  private final EventStore store;
  private final long first;
  private final long last;
  /** Finding a record's entry at a position walks back through all later ones. */
  private final Map<RecordName, Ends> endsByRecord = new HashMap<>();

  private record RecordName(int tenant, String name) {}

  /** The entries that hold a record at the ends of the range; 0 for none. */
  private record Ends(long first, long last) {}

  /** Has the states at the ends of the range, as far as one entry shows; empty for nothing */
  record Change(String subject, String name, String before, String after) {}

  /** Compares the states after the entries at {@code first} and {@code last}. */
  RecordChanges(EventStore store, long first, long last) {
    this.store = store;
    this.first = first;
    this.last = last;
  }

  List<Change> of(RecordKind<?> kind, Header header, LogEntry.Descriptor descriptor) {
    String key = kind.keyOf(descriptor.path()).orElseThrow();
    RecordName record = new RecordName(header.tenant(), descriptor.path());
    return switch (kind) {
      case RecordKind.TransitKeys _ -> List.of(compare("transit-key", key, record, this::transitKey));
      case RecordKind.Mounts _ -> changedMounts(record, header);
      // Only an identity's own login writes its groups, and below level 6 also if they are the same.
      case RecordKind.Groups _ -> groups(header.previousSequence()).equals(groups(header.sequence()))
          ? List.of()
          : List.of(compare("groups", descriptor.actor(), record, this::groups));
      case RecordKind.LoginRoles _ -> lostRoles(header.previousSequence()).equals(lostRoles(header.sequence()))
          ? List.of()
          : List.of(compare("login-roles", key, record, this::lostRoles));
      case RecordKind.SecretIds _ -> List.of(secretId(StoredSecretId.roleOf(key), descriptor.reason()));
      case RecordKind.TenantDefaults _ -> List.of(new Change("defaults", "", "", ""));
      case RecordKind.Incident _ -> incident(key, descriptor.reason());
      case RecordKind.AcknowledgedGaps _ -> List.of(new Change("gaps", "", "", "acknowledged"));
      case RecordKind.ShardHolders _ -> List.of(compare("key", "shard holders", record, this::holders));
      case RecordKind.IdBlocks _ -> List.of(idBlock(read(RecordKind.ID_BLOCKS, header.sequence()).orElseThrow().id()));
      // These are shown with their secret, key, secret ID or groups.
      case RecordKind.SecretMetadata _,RecordKind.TransitKeyNames _,RecordKind.SecretIdCreator _,RecordKind.NewestLogin _,RecordKind.RotationTest _ ->
        List.of();
      // Sessions and bookkeeping.
      case RecordKind.Token _,RecordKind.IdCutoff _,RecordKind.LoginCutoff _,RecordKind.JwtCutoff _,RecordKind.AccountSubjects _,RecordKind.SubjectAccounts _,RecordKind.ImportReceipts _,RecordKind.Pruning _ ->
        List.of();
    };
  }

  private Change compare(String subject, String name, RecordName record, LongFunction<String> describeEntry) {
    Ends ends = endsByRecord.computeIfAbsent(record,
        _ -> new Ends(store.metadata().sequence(record.tenant, record.name, first),
            store.metadata().sequence(record.tenant, record.name, last)));
    return new Change(subject, name, describeEntry.apply(ends.first), describeEntry.apply(ends.last));
  }

  private Change idBlock(String id) {
    LongFunction<String> stateAt = sequence -> store.idBlocks().isBlocked(id, sequence) ? "blocked" : "";
    return new Change("id-block", id, stateAt.apply(first), stateAt.apply(last));
  }

  private String holders(long sequence) {
    return read(RecordKind.SHARD_HOLDERS, sequence).filter(each -> !each.holders().isEmpty())
        .map(each -> each.threshold() + " of " + each.holders().stream()
            .map(holder -> holder + (holder.isConfirmed() ? "" : " unconfirmed")).collect(Collectors.joining(", ")))
        .orElse("");
  }

  private String transitKey(long sequence) {
    if (sequence != 0 && !store.log().hasPayload(sequence, PayloadType.VALUE)) {
      return "unknown: erased after the history period" + store.history().descriptor(sequence)
          .map(entry -> "; its last change was '" + entry.reason() + "'").orElse("");
    }
    return sequence == 0 ? "" : store.transitKeys().findAt(sequence).map(RecordChanges::describe).orElse("");
  }

  private static String describe(TransitKeyCatalog.Summary key) {
    TransitKey.Settings settings = key.settings();
    return (key.firstVersion() == key.latestVersion() ? "version " : "versions " + key.firstVersion() + " to ")
        + key.latestVersion()
        + (key.isDerived() ? ", derived" : "")
        + (key.lastImportedVersion() > 0 ? ", from Vault up to version " + key.lastImportedVersion() : "")
        + (settings.minDecryptionVersion() > key.firstVersion()
            ? ", decrypts from " + settings.minDecryptionVersion()
            : "")
        + (settings.minEncryptionVersion() > 0 ? ", encrypts from " + settings.minEncryptionVersion() : "")
        + (settings.autoRotatePeriod() > 0
            ? ", rotates every " + Duration.ofNanos(settings.autoRotatePeriod()).toSeconds() + "s"
            : "")
        + (settings.deletionAllowed() ? ", deletion allowed" : "")
        + ", newest from " + Clocks.instant(key.latestCreated()).truncatedTo(ChronoUnit.SECONDS);
  }

  private List<Change> changedMounts(RecordName record, Header header) {
    Map<String, Mount> old = mounts(header.previousSequence());
    Map<String, Mount> next = mounts(header.sequence());
    return Stream.concat(old.keySet().stream(), next.keySet().stream()).distinct()
        .filter(path -> !Objects.equals(old.get(path), next.get(path)))
        .map(path -> compare("mount", path, record,
            at -> Optional.ofNullable(mounts(at).get(path))
                .map(alias -> (alias.type() == MountType.TRANSIT ? "" : "folder ") + MountTable.describe(alias))
                .orElse("")))
        .toList();
  }

  private Map<String, Mount> mounts(long sequence) {
    return read(RecordKind.MOUNTS, sequence).orElse(MountTable.EMPTY).aliases();
  }

  private String groups(long sequence) {
    return read(RecordKind.GROUPS, sequence).orElse(List.of()).stream()
        .filter(membership -> !membership.groups().isEmpty())
        .map(membership -> membership.issuer() + ": " + String.join(", ", membership.groups())).sorted()
        .collect(Collectors.joining("; "));
  }

  private String lostRoles(long sequence) {
    List<String> lost = RoleStatus.lostRoles(read(RecordKind.LOGIN_ROLES, sequence).orElse(List.of()));
    return lost.isEmpty() ? "" : "lacks the group for " + String.join(", ", lost);
  }

  private <T> Optional<T> read(RecordKind<T> kind, long sequence) {
    return sequence == 0 ? Optional.empty() : Optional.of(kind.decode(store.metadata().readContent(sequence)));
  }

  /** Scans and decisions are for 'spike incident get', which knows what the caller may see. */
  private static List<Change> incident(String number, String reason) {
    return switch (reason.split(":", 2)[0]) {
      case "opened" -> List.of(new Change("incident", number, "", "open"));
      case "closed" -> List.of(new Change("incident", number, "open", "closed"));
      case "discarded" -> List.of(new Change("incident", number, "open", "discarded"));
      case "reopened" -> List.of(new Change("incident", number, "closed", "open"));
      default -> List.of();
    };
  }

  /** Uses only the descriptor, which is all that compaction keeps. */
  private static Change secretId(String role, String reason) {
    Matcher change = SECRET_ID_REASON.matcher(reason);
    if (!change.matches()) {
      return new Change("secret-id", role, "", reason);
    }
    String verb = change.group(1);
    return new Change("secret-id", role + " " + change.group(2), verb.equals("created") ? "" : "valid",
        verb.equals("revoked") ? "" : verb);
  }
}
