package io.spike.nexus.move;

import io.spike.api.Issuer;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.issuer.SecretIds;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.move.Inventory;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The items of a tenant that are moved by hand. An export has only their names and states, so that an import can report
 * those that differ. Both are part of the file format. Thread-safe.
 */
public final class ManualItems {

  static final String PRESENT = "present";

  private enum Kind {
    ISSUER("issuer ", "copy it with " + ExportOmissions.CONFIG_COMMANDS + ", or delete it"), BLOCK(
        "block of ", "run 'spike auth block' or 'spike auth unblock' for tenants/TENANT/ISSUER:SUBJECT"), SECRET_IDS(
            "secret IDs of ",
            "give the role's clients new ones from 'spike auth secret-id create --tenant TENANT'"), MOUNT(
                "mount alias ",
                "copy it with " + ExportOmissions.CONFIG_COMMANDS
                    + ", or run 'spike mount put' or 'spike mount delete' with --tenant TENANT"), SUMMARY(
                        "audit retention with --keep-summary",
                        "run 'spike audit retention TENANT'");

    private final String prefix;
    private final String advice;

    Kind(String prefix, String advice) {
      this.prefix = prefix;
      this.advice = advice;
    }

    boolean matches(String name) {
      return name.startsWith(prefix);
    }
  }

  private final EventStore store;
  private final Issuers issuers;
  private final SecretIds secretIds;
  private final Function<Issuer, byte[]> issuerEncoder;

  public ManualItems(EventStore store, Issuers issuers, SecretIds secretIds, Function<Issuer, byte[]> issuerEncoder) {
    this.store = store;
    this.issuers = issuers;
    this.secretIds = secretIds;
    this.issuerEncoder = issuerEncoder;
  }

  /** The states by name, empty for an item that turns out not to exist. They are read on demand, because some take many reads. */
  NavigableMap<String, Callable<String>> of(int tenant) {
    NavigableMap<String, Callable<String>> items = new TreeMap<>();
    for (Issuer issuer : issuers.definitions(tenant)) {
      items.put(Kind.ISSUER.prefix + issuer.name(), () -> hashOf(issuer));
      issuer.blockedSubjects().forEach(subject -> items
          .put(Kind.BLOCK.prefix + issuer.name() + ":" + subject.toLowerCase(Locale.ROOT), () -> PRESENT));
      if (issuer.isAppRole()) {
        issuer.roles().forEach(role -> items.put(Kind.SECRET_IDS.prefix + issuer.name() + ":" + role.name(),
            () -> secretIds.hasValid(issuer, role.name()) ? PRESENT : ""));
      }
    }
    store.metadata().find(tenant, RecordKind.MOUNTS.name())
        .ifPresent(stored -> MountTable.decode(stored.content()).aliases()
            .forEach((path, alias) -> items.put(Kind.MOUNT.prefix + path, () -> MountTable.describe(alias))));
    if (store.log().retention(tenant).keepsSummary()) {
      items.put(Kind.SUMMARY.prefix, () -> PRESENT);
    }
    return items;
  }

  /** Their blocks are not items, because the tenant may not learn the addresses. */
  List<String> systemIssuersBlockingIn(int tenant) {
    return store.tenants().name(tenant).map(issuers::systemIssuersBlockingIn).orElse(List.of());
  }

  /** Without what each cluster assigns. The client secret is already redacted: a pilot could test guesses against its hash. */
  private String hashOf(Issuer issuer) {
    return HexFormat.of().formatHex(Crypto.sha256(issuerEncoder
        .apply(issuer.withBlocks(List.of()).with(issuer.roles().stream().map(role -> role.withId(0)).toList(), 0))));
  }

  void compare(ChunkImport run) throws Exception {
    if (run.range(Inventory.Section.MANUAL_ITEMS).isEmpty()) {
      return;
    }
    Map<String, String> exported = run.chunk.inventory().orElseThrow().manualItems();
    Map<String, Callable<String>> local = run.tenant.map(this::of).orElseGet(TreeMap::new);
    for (Map.Entry<String, String> item : exported.entrySet()) {
      String name = item.getKey();
      if (name.startsWith(ExportedCipherKeys.ITEM_PREFIX)) {
        // MovedCipherKeys compares these.
        continue;
      }
      String state = local.getOrDefault(name, () -> "").call();
      if (!state.equals(item.getValue())) {
        report(run, name, state.isEmpty() ? "only in the source" : "different in the source");
      } else if (Kind.SECRET_IDS.matches(name)) {
        run.warn("the source's " + name
            + " do not work here; check that each client has a new one, and repeat the revocation of any that you registered on both sides");
      } else if (Kind.BLOCK.matches(name)) {
        run.warn(
            "a block covers a person's other addresses only if this cluster has seen them; it does not know the source's logins");
      }
    }
    for (String name : run.missingInSource(Inventory.Section.MANUAL_ITEMS, _ -> local.keySet().stream(),
        exported.keySet().stream())) {
      // Each cluster issues its own.
      if (!Kind.SECRET_IDS.matches(name)) {
        report(run, name, "only in this cluster");
      } else if (!local.getOrDefault(name, () -> "").call().isEmpty()) {
        run.warn("only this cluster has " + name
            + "; if the source revoked one that you registered on both sides, revoke it here too");
      }
    }
    run.tenant.map(issuers::definitions).orElse(List.of()).stream()
        .filter(issuer -> !issuer.clientSecret().isEmpty() && exported.containsKey(Kind.ISSUER.prefix + issuer.name()))
        .forEach(issuer -> run.warn("the client secret of issuer " + issuer.name() + " is not compared; test a login"));
  }

  private static void report(ChunkImport run, String name, String difference) {
    run.report(name, difference + "; " + Stream.of(Kind.values()).filter(kind -> kind.matches(name)).findFirst()
        .map(kind -> kind.advice.replace("TENANT", run.chunk.source().tenant())).orElse("upgrade this cluster"));
  }
}
