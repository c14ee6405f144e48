package io.spike.cli.tree;

import io.spike.api.SecretLocation;
import io.spike.api.Validation;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import io.spike.cli.tree.JsonWalker.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JsonToken;

/** Reads and validates the JSON file of {@code spike apply}: its tenants, clusters, namespaces and secrets. */
final class TreeReader {

  private final JsonWalker json;
  private final List<String> scopes = new ArrayList<>();
  private final Set<String> namespaces = new HashSet<>();
  private final List<SecretTree.Secret> secrets = new ArrayList<>();
  private boolean hasTenants;
  /** Of the cluster that is being read. */
  private boolean partial;

  private TreeReader(JsonWalker json) {
    this.json = json;
  }

  /** Throws with all errors, calling the file {@code name}. */
  static SecretTree read(String name, String content) throws CommandException {
    TreeReader reader = new TreeReader(new JsonWalker(name, TextFile.requireDecrypted(name, content)));
    reader.json.document(reader::root);
    return new SecretTree(reader.scopes, reader.namespaces, reader.secrets);
  }

  private void root(Field root) {
    only(root, "tenants", tenants -> {
      hasTenants = true;
      json.object(tenants, this::tenant);
    });
    if (!hasTenants && json.errors() == 0)
      json.error(root.child("tenants"), "is required");
  }

  private void tenant(Field tenant) {
    String invalid = Validation.tenantName(tenant.name());
    if (invalid != null) {
      json.reject(tenant, invalid);
    } else {
      only(tenant, "clusters", all -> segments(all, cluster -> cluster(tenant.name(), cluster)));
    }
  }

  private void cluster(String tenant, Field cluster) {
    List<String> named = new ArrayList<>();
    partial = false;
    json.object(cluster, field -> {
      switch (field.name()) {
        case "namespaces" -> segments(field, namespace -> {
          named.add(SecretTree.namespaceFolder(tenant, cluster.name(), namespace.name()));
          only(namespace, "secrets", all -> secrets(all, tenant, cluster.name(), namespace.name()));
        });
        case SecretTree.PARTIAL -> {
          partial = json.is(JsonToken.VALUE_TRUE);
          if (!partial && !json.is(JsonToken.VALUE_FALSE))
            json.reject(field, "must be true or false");
        }
        case "global_secrets" -> secrets(field, tenant, cluster.name(), "");
        default -> json.reject(field, "is not a known field; expected namespaces, global_secrets or partial");
      }
    });
    namespaces.addAll(named);
    scopes.addAll(partial ? named : List.of(SecretLocation.clusterFolder(tenant, cluster.name())));
  }

  private void secrets(Field all, String tenant, String cluster, String namespace) {
    segments(all, secret -> new SecretReader(json, secret)
        .read(new SecretLocation(tenant, cluster, namespace, secret.name())).ifPresent(secrets::add));
  }

  /** An object that can have one field. */
  private void only(Field object, String name, Consumer<Field> reader) {
    json.object(object, field -> {
      if (field.name().equals(name)) {
        reader.accept(field);
      } else {
        json.reject(field, "is not a known field; expected " + name);
      }
    });
  }

  /** An object whose names become path segments. */
  private void segments(Field object, Consumer<Field> reader) {
    json.object(object, field -> {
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
