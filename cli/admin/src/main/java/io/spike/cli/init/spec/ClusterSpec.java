package io.spike.cli.init.spec;

import io.spike.api.wire.RawJson;
import io.spike.cli.context.JsonFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Fields;
import io.spike.identity.SpiffeId;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The description of a cluster, from which all its files are derived. It has no secrets.
 *
 * @param group the Raft group, which is new after a restore
 * @param revisions a random ID for each change, so that a host can refuse the files of an outdated copy
 * @param name the suffix of its contexts' names
 * @param sealerRevision a random ID that makes each host replace its sealer key; empty until that is first needed
 * @param authorities the trusted CAs, of which the first signs; empty with SPIRE
 */
public record ClusterSpec(UUID group, List<String> revisions, String name, String trustDomain, List<Host> hosts,
    BackupLocation backup, Sealer sealer, String sealerRevision, String admin, List<Authority> authorities) {

  public static final String FILE = "cluster.json";
  public static final String FIRST_REVISION = "first";
  private static final int FORMAT = 1;
  /** Has a sealer revision. 0.4.0 must refuse it, because it would keep the stolen keys. */
  private static final int FORMAT_WITH_SEALER_REVISION = 2;
  private static final int MAX_HOSTS = 7;

  public ClusterSpec {
    revisions = List.copyOf(revisions);
    hosts = List.copyOf(hosts);
    authorities = List.copyOf(authorities);
    if (!SpiffeId.isTrustDomain(trustDomain))
      throw new IllegalArgumentException(
          "the trust domain must be a lowercase name such as example.org, not '" + trustDomain + "'");
    ClientRole.requireName(admin);
    requireValid(hosts);
  }

  private static void requireValid(List<Host> hosts) {
    if (hosts.isEmpty() || hosts.size() == 2 || hosts.size() > MAX_HOSTS)
      throw new IllegalArgumentException(
          "list one host, or 3 to " + MAX_HOSTS + "; two hosts would stop when either fails");
    Set<String> names = new HashSet<>();
    for (Host host : hosts) {
      if (!names.add(host.name()))
        throw new IllegalArgumentException("the host " + host.name() + " is listed twice");
      if (host.isLoopback() != hosts.getFirst().isLoopback())
        throw new IllegalArgumentException(
            "other hosts cannot reach a loopback address; use names that all hosts resolve");
      if (hosts.size() > 1 && host.zone().isEmpty())
        throw new IllegalArgumentException("the host " + host.name() + " has no zone; write --host " + host.name()
            + "=ZONE, with the same zone for hosts that can fail together, such as those of one rack");
    }
  }

  public boolean usesSpire() {
    return authorities.isEmpty();
  }

  public Authority signer() {
    return authorities.getFirst();
  }

  public List<X509Certificate> bundle() {
    return authorities.stream().map(Authority::certificate).toList();
  }

  public int threshold() {
    return hosts.size() / 2 + 1;
  }

  public List<String> urls(Port port) {
    return hosts.stream().map(host -> host.url(port)).toList();
  }

  public String contextName(String client) {
    return client + "-" + name;
  }

  public SpiffeId id(String path) {
    return SpiffeId.parse("spiffe://" + trustDomain + path);
  }

  public ClusterSpec withAuthorities(List<Authority> others) {
    return new ClusterSpec(group, revisions, name, trustDomain, hosts, backup, sealer, sealerRevision, admin, others);
  }

  public ClusterSpec withNewSealerKeys() {
    return new ClusterSpec(group, revisions, name, trustDomain, hosts, backup, sealer, UUID.randomUUID().toString(),
        admin, authorities);
  }

  public ClusterSpec withNewGroup() {
    return new ClusterSpec(UUID.randomUUID(), List.of(FIRST_REVISION), name, trustDomain, hosts, backup, sealer,
        sealerRevision, admin,
        authorities);
  }

  public ClusterSpec nextRevision() {
    return new ClusterSpec(group, Stream.concat(revisions.stream(), Stream.of(UUID.randomUUID().toString())).toList(),
        name, trustDomain, hosts, backup, sealer, sealerRevision, admin, authorities);
  }

  public String format() {
    Fields fields = new Fields().add("format", sealerRevision.isEmpty() ? FORMAT : FORMAT_WITH_SEALER_REVISION)
        .add("group", group.toString()).add("revisions", revisions)
        .add("name", name)
        .add("trustDomain", trustDomain).add("hosts", hosts.stream().map(Host::toFields).toList())
        .add("backup", backup.toFields()).add("sealer", sealer.value()).add("admin", admin);
    if (!sealerRevision.isEmpty())
      fields.add("sealerRevision", sealerRevision);
    return JsonFiles.format(
        usesSpire() ? fields : fields.add("authorities", authorities.stream().map(Authority::toFields).toList()));
  }

  public static ClusterSpec read(Path directory) throws CommandException {
    Path file = directory.resolve(FILE);
    try {
      Map<String, RawJson> json = JsonFiles.read(file);
      if (JsonFiles.number(json.get("format"), "format") > FORMAT_WITH_SEALER_REVISION)
        throw CommandException.usage("'" + file + "' was written by a later release; upgrade this command.");
      UnaryOperator<String> text = field -> JsonFiles.string(json.get(field), field);
      return new ClusterSpec(UUID.fromString(text.apply("group")),
          JsonFiles.elements(json.get("revisions"), "revisions").stream()
              .map(each -> JsonFiles.string(each, "revisions")).toList(),
          text.apply("name"), text.apply("trustDomain"),
          JsonFiles.elements(json.get("hosts"), "hosts").stream().map(Host::fromJson).toList(),
          BackupLocation.fromJson(json.get("backup")), new Sealer(text.apply("sealer")),
          json.containsKey("sealerRevision") ? text.apply("sealerRevision") : "", text.apply("admin"),
          json.containsKey("authorities")
              ? JsonFiles.elements(json.get("authorities"), "authorities").stream().map(Authority::fromJson).toList()
              : List.of());
    } catch (IllegalArgumentException e) {
      throw CommandException
          .usage("cannot use '" + file + "': " + e.getMessage() + "; replace it with an unchanged copy.");
    }
  }
}
