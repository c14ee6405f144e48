package io.spike.cli.tree;

import io.spike.api.secret.SecretLocation;
import io.spike.api.secret.Validation;
import io.spike.cli.line.CommandException;
import io.spike.cli.tree.JsonWalker.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Reads and validates a file in the hierarchical format: its tenants, clusters, namespaces and secrets. */
final class TreeReader {

  private final JsonWalker json;
  private final List<String> pruneFolders = new ArrayList<>();
  private final Set<String> namespaces = new HashSet<>();
  private final List<SecretTree.Secret> secrets = new ArrayList<>();
  private boolean hasTenants;
  private boolean isPartialFile;
  /** Of the cluster that is being read. */
  private boolean partial;

  TreeReader(JsonWalker json) {
    this.json = json;
  }

  SecretTree read() throws CommandException {
    json.readDocument(this::readRoot);
    return new SecretTree(new PruneScope.Hierarchy(pruneFolders, namespaces, isPartialFile), secrets);
  }

  private void readRoot(Field root) {
    json.readObject(root, field -> {
      if (field.name().equals("tenants")) {
        hasTenants = true;
        json.readObject(field, this::readTenant);
      } else if (field.name().equals(SecretTree.PARTIAL)) {
        isPartialFile = json.readBoolean(field);
      } else {
        json.reject(field, "is not a known field; expected tenants, or else folder and secrets");
      }
    });
    if (!hasTenants && json.errorCount() == 0)
      json.error(root.child("tenants"), "is required, or else folder and secrets");
  }

  private void readTenant(Field tenant) {
    String invalid = Validation.tenantName(tenant.name());
    if (invalid != null) {
      json.reject(tenant, invalid);
    } else {
      readSingleFieldObject(tenant, "clusters",
          all -> readPathSegments(all, cluster -> readCluster(tenant.name(), cluster)));
    }
  }

  private void readCluster(String tenant, Field cluster) {
    List<String> namespaceFolders = new ArrayList<>();
    partial = false;
    json.readObject(cluster, field -> {
      switch (field.name()) {
        case "namespaces" -> readPathSegments(field, namespace -> {
          namespaceFolders.add(SecretTree.namespaceFolder(tenant, cluster.name(), namespace.name()));
          readSingleFieldObject(namespace, "secrets",
              all -> readSecrets(all, tenant, cluster.name(), namespace.name()));
        });
        case SecretTree.PARTIAL -> partial = json.readBoolean(field);
        case "global_secrets" -> readSecrets(field, tenant, cluster.name(), "");
        default -> json.reject(field, "is not a known field; expected namespaces, global_secrets or partial");
      }
    });
    namespaces.addAll(namespaceFolders);
    pruneFolders.addAll(partial ? namespaceFolders : List.of(SecretLocation.clusterFolder(tenant, cluster.name())));
  }

  private void readSecrets(Field all, String tenant, String cluster, String namespace) {
    readPathSegments(all, secret -> new SecretReader(json, secret)
        .read(new SecretLocation(tenant, cluster, namespace, secret.name()).path(), /* requireType= */ true)
        .ifPresent(secrets::add));
  }

  /** An object that can have one field. */
  private void readSingleFieldObject(Field object, String name, Consumer<Field> reader) {
    json.readObject(object, field -> {
      if (field.name().equals(name)) {
        reader.accept(field);
      } else {
        json.reject(field, "is not a known field; expected " + name);
      }
    });
  }

  /** An object whose names become path segments. */
  private void readPathSegments(Field object, Consumer<Field> reader) {
    json.readObject(object, field -> {
      String invalid = Validation.secretPath(field.name());
      if (!SecretTree.isSegment(field.name())) {
        json.reject(field, "is not a valid name: use one path segment, without '/' and other than '.' and '..'");
      } else if (invalid != null) {
        json.reject(field, "is not a valid name: a " + invalid);
      } else {
        reader.accept(field);
      }
    });
  }
}
