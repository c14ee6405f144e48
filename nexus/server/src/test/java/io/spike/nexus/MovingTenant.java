package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Change;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.api.TenantImportRequest;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.testkit.SharedFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** One tenant on one cluster, with the requests of tenant move tests. Bodies use single quotes. */
record MovingTenant(TestCluster cluster, String name) {

  /** Injects one destination cluster into all tests of a JVM. */
  static final class SharedDestination extends SharedFixture<Destination> {

    SharedDestination() {
      super(Destination.class);
    }

    @Override
    protected Destination start(Path directory) throws Exception {
      return new Destination(TestCluster.ready(directory, 1));
    }
  }

  record Destination(TestCluster cluster) implements AutoCloseable {

    @Override
    public void close() {
      cluster.close();
    }
  }

  AuditCaller admin() {
    return new AuditCaller(cluster, TestCluster.SUPERUSER);
  }

  AuditCaller pilot() {
    return new AuditCaller(cluster, AuditCaller.SCOPED + name);
  }

  AuditCaller workload(String app) {
    return new AuditCaller(cluster, id(app));
  }

  TransitCaller transit() {
    return TransitCaller.pilot(cluster, 0, name);
  }

  String id(String app) {
    return "spiffe://spike.ist/tenant/" + name + "/" + app;
  }

  String path(String secret) {
    return "tenants/" + name + "/" + secret;
  }

  Response vault(String method, String path, String body) throws Exception {
    return pilot().client().text(method, "/v1/" + path, body.replace('\'', '"'), "X-Vault-Namespace: " + name);
  }

  void put(String secret, String value) throws Exception {
    pilot().put(path(secret), "{'v':'" + value + "'}");
  }

  Response get(AuditCaller caller, String secret, long version) throws Exception {
    return caller.post(Routes.SECRETS + "?action=get", "{'path':'" + path(secret) + "','version':" + version + "}");
  }

  Response get(String secret, long version) throws Exception {
    return get(pilot(), secret, version);
  }

  Response changeVersion(String action, String secret, long version) throws Exception {
    return pilot().post(Routes.SECRETS + "?action=" + action,
        "{'path':'" + path(secret) + "','versions':[" + version + "]}");
  }

  Response bind(String secret, String app) throws Exception {
    return pilot().post("/v1/secrets/typed/write",
        "{'path':'" + path(secret) + "','attributes':{'type':'workload','spiffeId':'" + id(app) + "'}}");
  }

  void allow(String app) throws Exception {
    pilot().allowRead(app, id(app), path(".*"));
  }

  Response deletePolicy(String policy) throws Exception {
    return pilot().post(Routes.POLICIES + "?action=delete", "{'id':'" + policy + "'}");
  }

  Response deleteKey(String key) throws Exception {
    vault("POST", "transit/keys/" + key + "/config", "{'deletion_allowed':true}");
    return vault("DELETE", "transit/keys/" + key, "");
  }

  Response trimKey(String key, int first) throws Exception {
    vault("POST", "transit/keys/" + key + "/config",
        "{'min_decryption_version':" + first + ",'min_encryption_version':" + first + "}");
    return vault("POST", "transit/keys/" + key + "/trim", "{'min_available_version':" + first + "}");
  }

  Response update(String fields) throws Exception {
    return admin().post("/v1/tenants?action=update", "{'name':'" + name + "'," + fields + "}");
  }

  Response limitFolder(String folder, int secrets) throws Exception {
    return admin().post("/v1/tenants/parts?action=update",
        "{'name':'" + name + "','part':'" + folder + "','limits':{'secrets':" + secrets + "}}");
  }

  List<byte[]> exportFor(MovingTenant destination) throws Exception {
    return toFile(export(pilot(), destination));
  }

  static List<byte[]> toFile(List<TenantExportAnswer> chunks) {
    return chunks.stream().map(chunk -> Objects.requireNonNull(chunk.part())).toList();
  }

  List<TenantExportAnswer> export(AuditCaller caller, MovingTenant destination) throws Exception {
    String recipient = destination.admin().client().get(Routes.TENANT_IMPORT_KEY).body().strip();
    List<TenantExportAnswer> chunks = new ArrayList<>();
    String next = "";
    do {
      TenantExportAnswer chunk = caller.call(Routes.TENANT_EXPORT,
          new String(Codecs.of(TenantExportRequest.class).encode(new TenantExportRequest(name, recipient, next, false)),
              UTF_8),
          Codecs.of(TenantExportAnswer.class));
      chunks.add(chunk);
      next = chunk.next();
    } while (!next.isEmpty());
    return chunks;
  }

  List<TenantImportAnswer> send(List<byte[]> file, boolean dryRun, List<String> approved, boolean preparing)
      throws Exception {
    List<TenantImportAnswer> responses = new ArrayList<>();
    for (byte[] chunk : file) {
      responses.add(admin().call(Routes.TENANT_IMPORT,
          new String(
              Codecs.of(TenantImportRequest.class)
                  .encode(new TenantImportRequest(chunk, "", dryRun || preparing, approved, preparing)),
              UTF_8),
          Codecs.of(TenantImportAnswer.class)));
    }
    return responses;
  }

  /** Returns the items that differ, as do the other kinds of import. */
  List<String> importFile(List<byte[]> file) throws Exception {
    return differences(send(file, false, List.of(), false));
  }

  List<String> dryRun(List<byte[]> file) throws Exception {
    return differences(send(file, true, List.of(), false));
  }

  List<String> approve(List<byte[]> file, boolean mayDestroy) throws Exception {
    return send(file, true, List.of(), false).stream().flatMap(chunk -> chunk.changes().stream())
        .filter(change -> mayDestroy || !change.destroys()).map(Change::id).toList();
  }

  List<String> prune(List<byte[]> file, boolean mayDestroy) throws Exception {
    List<String> approved = approve(file, mayDestroy);
    send(file, false, approved, true);
    return differences(send(file, false, approved, false));
  }

  static List<String> differences(List<TenantImportAnswer> responses) {
    return responses.stream().flatMap(chunk -> chunk.notCarried().stream()).map(Loss::what).toList();
  }
}
