package io.spike.nexus;

import io.spike.api.Routes;

/** A tenant for exposure tests, whose reads are in the log when they return. Paths are relative to it. */
record ExposureTenant(String name, AuditCaller admin, AuditCaller pilot, AuditCaller auditor) {

  static ExposureTenant create(TestCluster cluster, String name) throws Exception {
    ExposureTenant tenant = new ExposureTenant(name, new AuditCaller(cluster, TestCluster.SUPERUSER),
        new AuditCaller(cluster, AuditCaller.SCOPED + name),
        new AuditCaller(cluster, AuditCaller.SCOPED + name + "/role/auditor"));
    tenant.admin.put(tenant.path("first"), "{'key':'first of " + name + "'}");
    tenant.admin.ok("/v1/audit/recording", "{'tenant':'" + name + "','mode':'strict'}");
    return tenant;
  }

  String path(String secret) {
    return "tenants/" + name + "/" + secret;
  }

  String id(String workload) {
    return "spiffe://spike.ist/tenant/" + name + "/" + workload;
  }

  AuditCaller workload(String workload) {
    return new AuditCaller(admin.cluster(), id(workload));
  }

  void put(String secret, String values) throws Exception {
    pilot.put(path(secret), values);
  }

  void read(AuditCaller caller, String secret) throws Exception {
    caller.ok("/v1/store/secrets?action=get", "{'path':'" + path(secret) + "'}");
  }

  void grant(String workload, String secret) throws Exception {
    pilot.ok("/v1/acl/policy", "{'name':'" + workload + "-" + secret + "','spiffeidPattern':'^"
        + id(workload).replace(".", "\\\\.") + "$','pathPattern':'^" + path(secret)
        + "$','permissions':['read','write']}");
  }

  void revoke(String workload, String secret) throws Exception {
    pilot.ok("/v1/acl/policy?action=delete", "{'id':'" + workload + "-" + secret + "'}");
  }

  /** The workload {@code leaver} reads a new version and loses access. */
  void leak(String secret, String values) throws Exception {
    put(secret, values);
    grant("leaver", secret);
    read(workload("leaver"), secret);
    revoke("leaver", secret);
  }

  /** Sends the requests of {@code spike secret move}. */
  void move(String from, String to, String values) throws Exception {
    read(pilot, from);
    put(to, values);
    pilot.ok("/v1/secrets/delete", "{'path':'" + path(from) + "','all':true}");
  }

  void destroy(String secret) throws Exception {
    pilot.ok("/v1/secrets/destroy", "{'path':'" + path(secret) + "','versions':[1]}");
  }

  int markAll(AuditCaller caller, String key, boolean isSecret) throws Exception {
    return caller.post(Routes.AUDIT_NON_SECRET_KEYS,
        "{'tenant':'" + name + "','" + (isSecret ? "remove" : "add") + "':['" + key + "']}").status();
  }

  int mark(AuditCaller caller, String secret, String key, boolean isSecret) throws Exception {
    return caller.post("/v1/secrets/metadata/write",
        "{'path':'" + path(secret) + "','" + (isSecret ? "secretKeys" : "nonSecretKeys") + "':['" + key + "']}")
        .status();
  }
}
