package io.spike.cli.importing;

import io.spike.api.ImportSecretRequest;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.Validation;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports the KV engines of a Vault or OpenBao: versions with their numbers and timestamps, and metadata. The source is
 * only read. Existing data is kept, so an import can be repeated.
 */
final class VaultImporter {

  /** Policies that every Vault has. */
  private static final Set<String> BUILT_IN = Set.of("default", "default-ceiling");
  /** Fields of a policy that do not restrict it, as OpenBao's {@code expiration} does. */
  private static final Set<String> HARMLESS = Set.of("name", "policy", "rules", "version", "modified", "cas_required");
  private static final int AT_ONCE = 16;
  /** Each attempt lasts up to the client's timeout. */
  private static final int TRIES = 5;
  private static final String METADATA = "secret/metadata/";

  private final VaultApi source;
  private final VaultApi hereAsVault;
  private final SpikeClient here;
  private final String tenant;
  private final boolean dryRun;
  private final ImportReport report;
  private final Console console;
  /** The source mounts that map to each destination path. */
  private final SortedMap<String, String> claims = new TreeMap<>();

  /**
   * Does no I/O.
   *
   * @param hereAsVault this cluster's Vault API, in the namespace of {@code tenant}
   * @param tenant the destination; empty for the system tenant
   */
  VaultImporter(VaultApi source, VaultApi hereAsVault, SpikeClient here, String tenant, boolean dryRun,
      ImportReport report, Console console) {
    this.source = source;
    this.hereAsVault = hereAsVault;
    this.here = here;
    this.tenant = tenant;
    this.dryRun = dryRun;
    this.report = report;
    this.console = console;
  }

  /** Imports these mounts, or all mounts if the list is empty. */
  void run(List<String> wanted) throws IOException, InterruptedException {
    List<VaultMount> mounts = new ArrayList<>();
    for (VaultMount mount : mounts(wanted)) {
      mounts.add(withSettings(mount));
    }
    if (wanted.isEmpty()) {
      namespaces();
    }
    Map<String, List<String>> names;
    try (Progress _ = Progress.start(console, "listing secrets")) {
      names = names(mounts);
    }
    long total = names.values().stream().mapToLong(List::size).sum();
    try (Progress progress = Progress.start(console, "importing", "secrets", total);
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE, Thread.ofVirtual().factory())) {
      for (VaultMount mount : mounts) {
        List<Future<?>> under = names.getOrDefault(mount.path(), List.of()).stream()
            .<Future<?>>map(name -> threads.submit(() -> {
              secret(mount, name);
              progress.advance(1);
              return null;
            })).toList();
        try {
          for (Future<?> one : under) {
            await(one);
          }
        } catch (IOException | RuntimeException e) {
          // Otherwise each remaining secret would use up its own retries first.
          threads.shutdownNow();
          throw e;
        }
      }
    }
    policies(mounts);
    // Last, so that no client finds a mount whose secrets are still missing.
    mounts.forEach(new MountImporter(here, tenant, dryRun, report)::createAlias);
    report.end();
  }

  private static void await(Future<?> one) throws IOException, InterruptedException {
    try {
      one.get();
    } catch (ExecutionException e) {
      switch (Objects.requireNonNullElse(e.getCause(), e)) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        default -> throw new IOException(e.getCause());
      }
    }
  }

  private List<VaultMount> mounts(List<String> wanted) throws IOException, InterruptedException {
    List<VaultMount> mounts = new ArrayList<>();
    if (wanted.isEmpty()) {
      for (Map.Entry<String, RawJson> each : read("sys/mounts").members().entrySet()) {
        VaultMount.of(each.getKey(), each.getValue()).ifPresent(mounts::add);
      }
      return mounts;
    }
    for (String name : wanted.stream().map(path -> path.replaceAll("^/+|/+$", "")).distinct().toList()) {
      mounts.add(VaultMount.of(name + "/", read("sys/internal/ui/mounts/" + VaultApi.encoded(name)))
          .orElseThrow(() -> new IOException("there is no KV secrets engine at " + name + "/")));
    }
    return mounts;
  }

  private RawJson read(String path) throws IOException, InterruptedException {
    return source.read(path).orElseThrow(() -> new IOException("the source has no " + path));
  }

  /**
   * Adds the mount's settings. They are not copied to the tenant, which may hold secrets of several mounts, so
   * differences are reported.
   */
  private VaultMount withSettings(VaultMount mount) throws IOException, InterruptedException {
    if (!mount.versioned()) {
      return mount;
    }
    String what = "settings of mount " + mount.path();
    Map<String, RawJson> there;
    try {
      there = source.read(VaultApi.encoded(mount.path()) + "config").<Map<String, RawJson>>map(RawJson::members)
          .orElse(Map.of());
    } catch (VaultApi.RefusedException e) {
      requireOfOneAnswer(e);
      report.notCarried(what, "the source " + e.getMessage());
      return mount;
    }
    Map<String, RawJson> ours = known("secret/config");
    String differs = there.entrySet().stream()
        .filter(each -> VaultMetadata.isNews(each.getValue(), ours.get(each.getKey())))
        .map(each -> each.getKey() + "=" + each.getValue().text()).sorted().collect(Collectors.joining(" "));
    if (!differs.isEmpty()) {
      report.notCarried(what,
          differs + ": in this cluster these are tenant settings; set them with 'vault write secret/config'");
    }
    return mount.with(there);
  }

  /** Reports child namespaces, each of which needs its own import. */
  private void namespaces() throws IOException, InterruptedException {
    try {
      source.list("sys/namespaces").forEach(name -> report.notCarried("namespace " + name,
          "an import covers one namespace; set VAULT_NAMESPACE to import this one"));
    } catch (VaultApi.RefusedException e) {
      requireOfOneAnswer(e);
      report.notCarried("child namespaces", "the source " + e.getMessage());
    }
  }

  private static void requireOfOneAnswer(VaultApi.RefusedException e) throws VaultApi.RefusedException {
    if (!e.isOfOneAnswer()) {
      throw e;
    }
  }

  /** Lists each mount's secrets before importing any, because two may map to the same destination path. */
  private Map<String, List<String>> names(List<VaultMount> mounts) throws IOException, InterruptedException {
    Map<String, List<String>> names = new HashMap<>();
    for (VaultMount mount : mounts) {
      List<String> found = new ArrayList<>();
      list(mount, "", found);
      console.hint(mount.path() + " has " + found.size() + " secrets");
      found.forEach(name -> claims.merge(mount.placeOf(name), mount.path(),
          (one, other) -> one.equals(other) ? one : one + " and " + other));
      names.put(mount.path(), found);
    }
    return names;
  }

  private void list(VaultMount mount, String below, List<String> names) throws IOException, InterruptedException {
    for (String name : source.list(VaultApi.encoded(mount.path() + (mount.versioned() ? "metadata/" : "") + below))) {
      if (name.equals("/")) {
        // Servers and proxies merge repeated slashes, so listing this folder would never end.
        report.notCarried("folder " + mount.path() + below + name, "Vault's API cannot address an empty path segment");
      } else if (name.endsWith("/")) {
        list(mount, below + name, names);
      } else {
        names.add(below + name);
      }
    }
  }

  private void secret(VaultMount mount, String name) throws IOException, InterruptedException {
    String place = mount.placeOf(name);
    String claimed = claims.get(place);
    if (!mount.path().equals(claimed)) {
      lost(place, "skipped in mount " + mount.path() + " because " + claimed
          + " both have a secret that maps to this path; import only one of them with --mount");
      return;
    }
    try {
      if (mount.versioned()) {
        versions(mount, name, place);
      } else {
        unversioned(mount, name, place);
      }
    } catch (VaultApi.RefusedException e) {
      requireOfOneAnswer(e);
      lost(place, "the source " + e.getMessage());
    }
  }

  private void lost(String place, String why) {
    synchronized (report) {
      report.lost(place, why);
    }
  }

  private void lostVersion(String place, long version, String why) {
    synchronized (report) {
      report.lostVersion(place, version, why);
    }
  }

  /**
   * Imports a KV version 1 secret, which has one value and no timestamp. A different existing value is not overwritten.
   */
  private void unversioned(VaultMount mount, String name, String place) throws IOException, InterruptedException {
    Optional<RawJson> data = source.read(VaultApi.encoded(mount.path() + name));
    if (data.isPresent()) {
      Instant known = Instant.EPOCH.plusSeconds(1);
      take(place, 1, data.get(), known, known, 0);
    }
  }

  private void versions(VaultMount mount, String name, String place) throws IOException, InterruptedException {
    Optional<RawJson> found = source.read(VaultApi.encoded(mount.path() + "metadata/" + name));
    if (found.isEmpty()) {
      return;
    }
    Map<String, RawJson> metadata = found.get().members();
    SortedMap<Long, RawJson> versions = new TreeMap<>();
    Objects.requireNonNull(metadata.get("versions")).members()
        .forEach((number, version) -> versions.put(Long.parseLong(number), version));
    Map<String, RawJson> ours = known(METADATA + VaultApi.encoded(place));
    VaultMetadata difference = VaultMetadata.of(mount, metadata, ours);
    // Only an imported version can create a secret whose path is not valid for new ones.
    boolean versionsFirst = Validation.newSecretPath(place) != null;
    if (!versionsFirst) {
      importMetadata(place, difference);
    }
    RawJson known = ours.get("versions");
    Map<String, RawJson> versionsHere = known == null ? Map.of() : known.members();
    boolean isAnother = !versionsHere.isEmpty()
        && !time(metadata.get("created_time")).equals(time(ours.get("created_time")));
    // A secret's version limit is fixed at creation here, so use Vault's limit and not the current version count.
    Secret secret = new Secret(place, VaultApi.encoded(mount.path() + "data/" + name),
        time(metadata.get("created_time")), Math.max(versions.size(), mount.keeps(metadata)));
    for (Map.Entry<Long, RawJson> each : versions.entrySet()) {
      long number = each.getKey();
      Map<String, RawJson> version = each.getValue().members();
      RawJson here = versionsHere.get(Long.toString(number));
      boolean destroyedHere = here != null && isTrue(here.members().get("destroyed"));
      String gone = gone(version);
      if (isAnother && here == null) {
        lostVersion(place, number, "this cluster has a different secret at this path, with another creation time");
      } else if (gone.isEmpty() && destroyedHere) {
        lostVersion(place, number, "it is destroyed in this cluster");
      } else if (gone.isEmpty()) {
        live(secret, number, version);
      } else if (number < versions.lastKey()) {
        lostVersion(place, number, gone);
      } else if (here != null && !destroyedHere) {
        lostVersion(place, number, gone + "; this cluster has values for the same version number and keeps them");
      } else {
        end(secret, number, time(version.get("created_time")), gone);
      }
    }
    if (versionsFirst) {
      importMetadata(place, difference);
    }
  }

  /**
   * Properties shared by a secret's versions.
   *
   * @param place the destination path
   * @param data the source's data path
   */
  private record Secret(String place, String data, Instant created, long kept) {}

  /** Why a source version is unreadable; empty if it is readable. */
  private static String gone(Map<String, RawJson> version) {
    if (isTrue(version.get("destroyed"))) {
      return "it is destroyed in the source";
    }
    String ends = Objects.requireNonNull(version.get("deletion_time")).text();
    return !ends.isEmpty() && GoTime.parse(ends).isBefore(Instant.now())
        ? "it is deleted in the source, and Vault does not return deleted versions"
        : "";
  }

  private static boolean isTrue(@Nullable RawJson value) {
    return Objects.requireNonNull(value).text().equals("true");
  }

  private void live(Secret secret, long number, Map<String, RawJson> version) throws IOException, InterruptedException {
    Optional<RawJson> data = source.read(secret.data + "?version=" + number)
        .map(answer -> answer.members().get("data"));
    if (data.isEmpty() || !data.get().isObject()) {
      lostVersion(secret.place, number, "the source returned no values for it");
      return;
    }
    String ends = Objects.requireNonNull(version.get("deletion_time")).text();
    if (!ends.isEmpty()) {
      lost(secret.place,
          "version " + number + " expires in the source at " + ends + "; the imported copy does not expire");
    }
    take(secret.place, number, data.get(), time(version.get("created_time")), secret.created, secret.kept);
  }

  /** Imports the newest version as destroyed, so that readers do not get an older version as the latest. */
  private void end(Secret secret, long number, Instant written, String gone) {
    try (ImportSecretRequest request = new ImportSecretRequest(full(secret.place), number, null, written,
        secret.created, secret.kept, null, true, dryRun)) {
      sent(request);
      lostVersion(secret.place, number,
          gone + "; it is marked as destroyed in this cluster so that Vault clients do not get an older version");
    } catch (SpikeException e) {
      lostVersion(secret.place, number, gone + "; " + refusal(e));
    }
  }

  private static Instant time(@Nullable RawJson value) {
    return GoTime.parse(Objects.requireNonNull(value).text());
  }

  private void take(String place, long number, RawJson data, Instant written, Instant created, long kept) {
    try (data;
        ImportSecretRequest request = new ImportSecretRequest(full(place), number, null, written, created, kept,
            data.bytes(), false, dryRun)) {
      boolean carried = sent(request);
      synchronized (report) {
        report.version(carried);
      }
    } catch (SpikeException e) {
      lostVersion(place, number, refusal(e));
    }
  }

  /** Why this cluster rejected one version; rethrows errors that affect others too. */
  private static String refusal(SpikeException e) {
    return switch (e.kind()) {
      case INVALID, CONFLICT, NOT_FOUND, CLOSED -> "rejected by this cluster: " + e.getMessage();
      case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw e;
    };
  }

  /** Retries transient failures, which is safe because imports are idempotent. */
  private boolean sent(ImportSecretRequest request) {
    for (int left = TRIES;; left--) {
      try {
        return here.importSecret(request);
      } catch (SpikeException e) {
        boolean passes = e.kind() == SpikeException.Kind.UNAVAILABLE || e.kind() == SpikeException.Kind.NOT_READY;
        if (!passes || left == 1) {
          throw e;
        }
      }
    }
  }

  private String full(String place) {
    return tenant.isEmpty() ? place : "tenants/" + tenant + "/" + place;
  }

  /** Reads a path in this cluster. Empty for an invalid path, which is reported on write. */
  private Map<String, RawJson> known(String path) throws IOException, InterruptedException {
    try {
      return hereAsVault.read(path).<Map<String, RawJson>>map(RawJson::members).orElse(Map.of());
    } catch (VaultApi.RefusedException e) {
      requireOfOneAnswer(e);
      return Map.of();
    }
  }

  /**
   * Imports metadata before versions, so that an interrupted import is not mistaken for local changes, which are kept.
   */
  private void importMetadata(String place, VaultMetadata difference) throws IOException, InterruptedException {
    if (!difference.staying().isEmpty()) {
      lost(place,
          "its metadata in the source has " + difference.staying()
              + "; this cluster has different values and keeps them");
    }
    if (!difference.toWrite().isEmpty() && !dryRun) {
      try {
        hereAsVault.write(METADATA + VaultApi.encoded(place), difference.toWrite());
      } catch (VaultApi.RefusedException e) {
        requireOfOneAnswer(e);
        lost(place, "cannot write its metadata: this cluster " + e.getMessage());
      }
    }
  }

  // ---- policies

  /** Converts Vault roles that name SPIFFE IDs, with their policies, into SPIKE policies that never grant more. */
  private void policies(List<VaultMount> mounts) throws IOException, InterruptedException {
    Map<String, List<VaultRule>> rules = new TreeMap<>();
    List<VaultRoles.Role> roles;
    try {
      for (String name : source.list("sys/policies/acl")) {
        if (!name.equals("root")) {
          rules.put(name, rules(name));
        }
      }
      roles = VaultRoles.of(source);
    } catch (VaultApi.RefusedException e) {
      report.lostPolicies("the source " + e.getMessage());
      return;
    }
    List<VaultRule> denials = rules.values().stream().flatMap(List::stream)
        .filter(rule -> rule.can().contains(VaultRule.DENY)).toList();
    PolicyImporter ours = new PolicyImporter(here, dryRun, report);
    Set<String> given = new HashSet<>(BUILT_IN);
    for (VaultRoles.Role role : roles) {
      given.addAll(role.policies());
      if (!role.conditions().isEmpty()) {
        report.lostPolicy("of role " + role.name(), "its logins also require " + String.join(", ", role.conditions())
            + ", which SPIKE policies cannot check; create the policy with 'spike policy create'");
        continue;
      }
      VaultPermissions rights = new VaultPermissions(
          role.policies().stream().flatMap(name -> rules.getOrDefault(name, List.of()).stream()).toList(), denials);
      Set<String> lost = new TreeSet<>();
      for (VaultMount mount : mounts) {
        rights.in(mount.path(), mount.versioned(), lost::add).forEach(right -> take(ours, role, mount, right, lost));
      }
      lost.forEach(why -> report.lostPolicy("of role " + role.name(), why));
    }
    rules.keySet().stream().filter(name -> !given.contains(name)).forEach(name -> report.lostPolicy(name,
        "no Vault role assigns it to SPIFFE IDs, which a SPIKE policy requires; create the policy "
            + "with 'spike policy create'"));
  }

  private List<VaultRule> rules(String name) throws IOException, InterruptedException {
    Map<String, RawJson> policy = read("sys/policies/acl/" + VaultApi.encoded(name)).members();
    List<VaultRule> rules = VaultRule.parse(policy.getOrDefault("policy", RawJson.NULL).text());
    List<String> conditions = VaultFields.conditions(policy, HARMLESS);
    if (conditions.isEmpty()) {
      return rules;
    }
    report.notCarried("policy " + name,
        "it sets " + String.join(", ", conditions) + ", which SPIKE policies do not support");
    return rules.stream().map(VaultRule::conditional).toList();
  }

  private void take(PolicyImporter ours, VaultRoles.Role role, VaultMount mount, VaultPermissions.Right right,
      Set<String> lost) {
    String place = full(mount.placeOf(right.place()));
    String end = right.below() ? "*" : "";
    PutPolicyRequest policy = new PutPolicyRequest("vault/" + role.name() + " " + place + end, role.ids(),
        "^" + VaultRoles.literal(place) + (right.below() ? ".*$" : "$"), right.permissions(), OptionalLong.of(0));
    if (right.below() && ("tenants/".startsWith(place) || "spike/system/".startsWith(place))
        || reachesOthers(mount, right) || !ours.has(policy) && reachesWhatWasHere(place, right.below())) {
      lost.add("'" + place + end + "' would also grant access to paths that were not imported from this mount");
      return;
    }
    ours.take(policy);
  }

  /** Whether a new permission would cover an existing secret that is not part of this import. */
  private boolean reachesWhatWasHere(String place, boolean below) {
    int root = full("").length();
    for (ListNamesRequest request = ListNamesRequest.below(place, true);;) {
      ListNamesAnswer page = here.names(request);
      if (page.names().stream().map(ListNamesAnswer.Name::path).filter(path -> below || path.equals(place))
          .anyMatch(path -> !claims.containsKey(path.substring(root)))) {
        return true;
      }
      if (page.next().isEmpty()) {
        return false;
      }
      request = request.next(page);
    }
  }

  /** Whether a permission would cover secrets from other mounts. */
  private boolean reachesOthers(VaultMount mount, VaultPermissions.Right right) {
    String place = mount.placeOf(right.place());
    return claims.tailMap(place).entrySet().stream()
        .takeWhile(each -> right.below() ? each.getKey().startsWith(place) : each.getKey().equals(place))
        .anyMatch(each -> !each.getValue().equals(mount.path()));
  }
}
