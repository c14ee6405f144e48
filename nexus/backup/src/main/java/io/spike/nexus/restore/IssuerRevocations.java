package io.spike.nexus.restore;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.issuer.IssuerHead;
import io.spike.store.metadata.LoginLinks;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.LocalWriter.NotWrittenException;
import io.spike.store.restore.Rollback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares an issuer part by part, so that a block is reapplied even if a role was widened beside it. Use once. */
final class IssuerRevocations {

  private static final IssuerEditor ISSUERS = IssuerEditor.load();

  private final Rollback rollback;
  private final Timeline timeline;
  private final Issuer before;
  private final String label;
  private final List<Revocation> found = new ArrayList<>();

  IssuerRevocations(Rollback rollback, Timeline timeline, IssuerHead earlierHead) {
    this.rollback = rollback;
    this.timeline = timeline;
    this.before = ISSUERS.read(rollback.earlier(), earlierHead.lastSequence());
    this.label = "issuer " + before.name() + " of " + rollback.describeTenant(timeline.tenant()) + ": ";
  }

  /** A block outlives its issuer, so these are needed even if that was deleted. */
  List<Revocation> findBlocks() {
    Function<Issuer, Map<String, LoginBlock>> blocks = issuer -> Timeline.byKey(issuer.blocks(), LoginBlock::subject);
    timeline.changes(blocks.apply(before), entry -> partsAt(entry, blocks), Objects::nonNull)
        .forEach(this::compareBlock);
    return found;
  }

  List<Revocation> find() {
    findBlocks();
    changes(issuer -> Timeline.byKey(issuer.roles(), IssuerRole::name)).forEach(this::compareRole);
    findRegrantedParts();
    compareField("keys", Issuer::keys, Issuer.Builder::keys);
    compareField("audiences", Issuer::audiences, Issuer.Builder::audiences);
    compareField("bound claims", Issuer::boundClaims, Issuer.Builder::boundClaims);
    compareField("expiry claim", issuer -> List.of(issuer.expireAtWarnAfter(), issuer.ignoreWarnAfter()),
        (issuer, flags) -> issuer.expireAtWarnAfter(flags.getFirst()).ignoreWarnAfter(flags.getLast()));
    compareField("acceptance of JWTs without iss", Issuer::allowMissingIss, Issuer.Builder::allowMissingIss);
    changes(issuer -> Map.of("provider or client settings", ISSUERS.fixedFields(issuer)))
        .forEach(change -> addManual(change.entry(), change.key()));
    return found;
  }

  private <V> List<Timeline.PartChange<String, V>> changes(Function<Issuer, Map<String, V>> parts) {
    return timeline.changes(parts.apply(before), entry -> partsAt(entry, parts));
  }

  private <V> Map<String, V> partsAt(Header entry, Function<Issuer, Map<String, V>> parts) {
    return isDeletion(entry) ? Map.of() : parts.apply(definitionAt(entry));
  }

  private static boolean isDeletion(Header entry) {
    return entry.kind() == EntryKind.ISSUER_DELETED;
  }

  /** Omits the issuer's deletion, which is listed once and not for each part. */
  private <V> void forEachChangedPart(Function<Issuer, Map<String, V>> parts, BiConsumer<String, List<Header>> action) {
    timeline.changesByPart(parts.apply(before), entry -> partsAt(entry, parts)).forEach((key, changes) -> action
        .accept(key, changes.stream().map(Timeline.PartChange::entry).filter(entry -> !isDeletion(entry)).toList()));
  }

  private void findRegrantedParts() {
    Regrants.find(label, timeline.included(), IssuerRevocations::isDeletion).ifPresent(found::add);
    forEachChangedPart(issuer -> Timeline.byKey(issuer.blocks(), LoginBlock::subject), (subject, entries) -> {
      if (!before.blockedSubjects().contains(subject)) {
        Regrants.find(label + "login " + subject + ": ", entries,
            entry -> definitionAt(entry).blockedSubjects().contains(subject)).ifPresent(found::add);
      }
    });
    Function<Issuer, Map<String, IssuerRole>> roles = issuer -> Timeline.byKey(issuer.roles(), IssuerRole::name);
    forEachChangedPart(roles, (name, entries) -> {
      if (roles.apply(before).containsKey(name)) {
        findRegrant("role " + name, entries, entry -> Optional.ofNullable(partsAt(entry, roles).get(name))
            .map(next -> withRole(before, name, role -> next.withId(role.id()))));
      }
    });
  }

  private void findRegrant(String part, List<Header> entries, Function<Header, Optional<Issuer>> stateAfter) {
    Regrants.find(label + part + ": ", before, entries, stateAfter, ISSUERS::onlyRevokes).ifPresent(found::add);
  }

  private Issuer definitionAt(Header entry) {
    return ISSUERS.read(rollback.latest(), entry.sequence());
  }

  private void compareBlock(Timeline.PartChange<String, LoginBlock> change) {
    LoginBlock block = change.after();
    if (block == null || ISSUERS.covers(before, block)) {
      return;
    }
    Header entry = change.entry();
    String text = label + "login " + block.subject()
        + (block.unblockedAt() == null ? " blocked" : " unblocked, with its older credentials revoked");
    LoginLinks links = ISSUERS.linksOf(before);
    if (!links.equals(ISSUERS.linksOf(definitionAt(entry)))) {
      found.add(Revocation.manual(entry, text + ", but under another provider or subject claim"));
      return;
    }
    found.add(new Revocation(entry, text, writer -> {
      ISSUERS.narrow(writer, entry, issuer -> issuer.withBlocks(List.of(block)));
      // Without its links, the account could evade the block under a new name.
      for (String account : copyLinks(writer, entry, RecordKind.SUBJECT_ACCOUNTS, links.subjectKey(block.subject()))) {
        copyLinks(writer, entry, RecordKind.ACCOUNT_SUBJECTS, links.accountKey(account));
      }
    }));
  }

  private List<String> copyLinks(LocalWriter writer, Header cause, RecordKind<List<String>> kind, String key)
      throws IOException, NotWrittenException {
    List<String> names = rollback.latest().metadata().read(cause.tenant(), kind, key).value().orElse(List.of());
    StoredRecord<List<String>> stored = rollback.earlier().metadata().read(cause.tenant(), kind, key);
    if (!stored.value().orElse(List.of()).containsAll(names)) {
      writer.requireFeatureLevel(kind.minFeatureLevel());
      writer.write(cause.tenant(), cause, stored.replace(names, ""));
    }
    return names;
  }

  private void compareRole(Timeline.PartChange<String, IssuerRole> change) {
    String name = change.key();
    IssuerRole old = Timeline.byKey(before.roles(), IssuerRole::name).get(name);
    IssuerRole next = change.after();
    if (old == null) {
      return;
    }
    if (next == null) {
      add(change.entry(), "role " + name + " removed", issuer -> withRole(issuer, name, _ -> null));
      return;
    }
    compare(change.entry(), "role " + name, issuer -> withRole(issuer, name, role -> next.withId(role.id())));
    if (next.id() != old.id()) {
      add(change.entry(),
          "role " + name + " replaced, which revoked its tokens" + (before.isAppRole() ? " and secret IDs" : ""),
          issuer -> withRole(issuer, name, ISSUERS::withNewId));
    }
  }

  private static Issuer withRole(Issuer issuer, String name, Function<IssuerRole, @Nullable IssuerRole> change) {
    return issuer.with(issuer.roles().stream()
        .flatMap(role -> Stream.ofNullable(role.name().equals(name) ? change.apply(role) : role)).toList(), 0);
  }

  private <V> void compareField(String name, Function<Issuer, V> getter,
      BiFunction<Issuer.Builder, V, Issuer.Builder> setter) {
    forEachChangedPart(issuer -> Map.of(name, getter.apply(issuer)), (_, entries) -> findRegrant(name, entries,
        entry -> Optional.of(setter.apply(before.toBuilder(), getter.apply(definitionAt(entry))).build())));
    for (Timeline.PartChange<String, V> change : changes(issuer -> Map.of(name, getter.apply(issuer)))) {
      V value = change.after();
      if (value == null) {
        addManual(change.entry(), name);
      } else {
        compare(change.entry(), name, issuer -> setter.apply(issuer.toBuilder(), value).build());
      }
    }
  }

  private void compare(Header entry, String part, UnaryOperator<Issuer> change) {
    Issuer after = change.apply(before);
    if (ISSUERS.onlyRevokes(after, before)) {
      return;
    }
    if (ISSUERS.onlyRevokes(before, after)) {
      add(entry, part + " narrowed", change);
    } else {
      addManual(entry, part);
    }
  }

  private void add(Header entry, String text, UnaryOperator<Issuer> change) {
    found.add(new Revocation(entry, label + text, writer -> ISSUERS.narrow(writer, entry, change)));
  }

  private void addManual(Header entry, String part) {
    found.add(Revocation.manual(entry, label + part + " changed, and not provably only narrowed"));
  }
}
