package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.VaultMove.Session;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds what a login can do, by sending requests. Results are a capability and a path, as in {@code read secret/data/db}. */
final class SameRequests {
  private static final String VALUE = "{'data':{'v':'changed'}}";
  private static final String NO_VERSION = "{'versions':[999]}";

  private SameRequests() {}

  /** Reads of these secrets, and the names that listings show. */
  static Set<String> reads(Session login, Collection<String> secrets) {
    Set<String> allowed = new TreeSet<>();
    Set<String> folders = new TreeSet<>();
    for (String secret : secrets) {
      Stream.of("data", "metadata", "subkeys").map(kind -> as(kind, secret)).distinct()
          .filter(path -> isAllowed(login, "GET", path, "")).forEach(path -> allowed.add("read " + path));
      String path = as("metadata", secret);
      for (int end = path.indexOf('/', path.indexOf("metadata/")); end >= 0; end = path.indexOf('/', end + 1)) {
        folders.add(path.substring(0, end + 1));
      }
    }
    for (String folder : folders) {
      HttpResponse<String> listing = login.send("LIST", folder, "");
      assertThat(listing.statusCode()).as(listing.body()).isIn(200, 403, 404);
      if (listing.statusCode() == 200)
        VaultMove.json(listing.body(), "data", "keys").elements()
            .forEach(name -> allowed.add("list " + folder + name.text()));
    }
    return allowed;
  }

  /** Every kind of change. The administrator restores what it deletes, and deletes what it creates. */
  static Set<String> changes(Session login, Session administrator, Collection<String> secrets) {
    Set<String> allowed = new TreeSet<>();
    for (String secret : secrets) {
      String metadata = as("metadata", secret);
      List<List<String>> requests = new ArrayList<>(List.of(List.of("update", "POST", secret, VALUE)));
      if (!metadata.equals(secret)) {
        requests.addAll(List.of(List.of("patch", "PATCH", secret, VALUE),
            List.of("update", "POST", metadata, "{'max_versions':20}")));
        Stream.of("delete", "undelete", "destroy")
            .forEach(kind -> requests.add(List.of("update", "POST", as(kind, secret), NO_VERSION)));
      }
      Stream.of(secret, metadata).distinct().forEach(path -> requests.add(List.of("delete", "DELETE", path, "")));
      requests.add(List.of("create", "POST", secret + "-new", VALUE));
      requests.stream().filter(each -> isAllowed(login, each.get(1), each.get(2), each.get(3)))
          .forEach(each -> allowed.add(each.get(0) + " " + each.get(2)));
      if (allowed.contains("delete " + secret) || allowed.contains("delete " + metadata))
        administrator.write(secret, VALUE);
      if (allowed.contains("create " + secret + "-new"))
        administrator.call("DELETE", metadata + "-new", "");
    }
    return allowed;
  }

  /** Whether the requests that Vault allows learn or change all that this one does. */
  static boolean isWithin(String request, Set<String> inVault) {
    String path = request.substring(request.indexOf(' ') + 1);
    String data = path.replaceFirst("/(subkeys|delete)/", "/data/");
    if (inVault.contains(request))
      return true;
    return switch (request.substring(0, request.indexOf(' '))) {
      case "list" -> inVault.contains("read " + path)
          || (path.endsWith("/") && inVault.stream().anyMatch(
              each -> each.startsWith(request) || (path.contains("/metadata/") && each.startsWith("read " + path))));
      case "read" -> inVault.contains("read " + data);
      case "patch" -> inVault.contains("update " + path);
      case "delete" -> path.contains("/data/") && inVault.contains("update " + as("delete", path));
      case "update" -> inVault.containsAll(List.of("update " + data, "delete " + data))
          || (path.contains("/destroy/") && inVault.contains("delete " + path.replaceFirst("/destroy/", "/metadata/")));
      default -> false;
    };
  }

  private static String as(String kind, String secret) {
    return secret.replaceFirst("/data/", "/" + kind + "/");
  }

  static boolean isAllowed(Session login, String method, String path, String body) {
    HttpResponse<String> response = login.send(method, path, body);
    assertThat(response.statusCode()).as("%s %s: %s", method, path, response.body()).isIn(200, 204, 403);
    return response.statusCode() != 403;
  }
}
