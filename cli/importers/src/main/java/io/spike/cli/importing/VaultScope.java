package io.spike.cli.importing;

import io.spike.api.wire.RawJson;
import io.spike.cli.importing.acl.PathGlob;
import io.spike.cli.importing.acl.VaultRule;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What an import must account for.
 *
 * @param mounts the KV mounts to import
 * @param transitKeys the names of the keys of each transit mount to import
 * @param otherMounts the type of each of the remaining mounts, if the token may list them
 * @param isWhole false if the user has selected mounts, which leaves out whatever gives no access to them
 */
record VaultScope(List<VaultMount> mounts, Map<String, NavigableSet<String>> secretsByMount,
    SortedMap<String, List<String>> transitKeys, SortedMap<String, String> otherMounts, boolean isWhole) {

  /** @param requested empty for all mounts */
  static VaultScope read(VaultApi source, VaultListing listing, List<String> requested)
      throws IOException, InterruptedException {
    SortedMap<String, RawJson> selected = new TreeMap<>();
    for (String name : requested) {
      String path = name.replaceAll("^/+|/+$", "");
      RawJson entry = require(source, "sys/internal/ui/mounts/" + VaultApi.encodePath(path));
      // Vault also finds the mount of a path inside it.
      if (!List.of("", path + "/").contains(VaultFields.of(entry).text("path")))
        throw new IOException(
            path + "/ is inside the mount " + VaultFields.of(entry).text("path") + "; select that one");
      selected.put(path + "/", entry);
    }
    VaultFields all = requested.isEmpty()
        ? VaultFields.of(require(source, "sys/mounts"))
        : listing.fieldsIfPermitted("sys/mounts");
    VaultScope scope = new VaultScope(new ArrayList<>(), new HashMap<>(), new TreeMap<>(), new TreeMap<>(),
        requested.isEmpty());
    for (Map.Entry<String, RawJson> each : (scope.isWhole ? all.members() : selected).entrySet()) {
      String path = each.getKey();
      Optional<VaultMount> kv = VaultMount.of(path, each.getValue());
      if (kv.isPresent()) {
        scope.mounts
            .add(kv.get().versioned() ? kv.get().withSettings(listing.fields(path + "config").members()) : kv.get());
        scope.secretsByMount.put(path, listing.secrets(kv.get()));
      } else if (typeOf(VaultFields.of(each.getValue())).equals("transit")) {
        scope.transitKeys.put(path, listing.names(path + "keys"));
      } else if (!scope.isWhole) {
        throw new IOException("there is no KV or transit secrets engine at " + path);
      }
    }
    all.names().stream().filter(path -> !scope.includesMount(path) && !all.object(path).isEmpty())
        .forEach(path -> scope.otherMounts.put(path, typeOf(all.object(path))));
    return scope;
  }

  /** The layout in which {@code secret/} is the whole tenant. */
  VaultScope withDefaultMountAtTop() {
    return new VaultScope(mounts.stream()
        .map(mount -> mount.path().equals(VaultMount.DEFAULT_PATH) ? mount.withFolder("") : mount).toList(),
        secretsByMount, transitKeys, otherMounts, isWhole);
  }

  private static RawJson require(VaultApi source, String path) throws IOException, InterruptedException {
    return source.read(path).orElseThrow(() -> new IOException("the source has no " + path));
  }

  /** Of a mount or an auth method, without a namespace's prefix. */
  static String typeOf(VaultFields entry) {
    return entry.text("type").replaceFirst("^ns_", "");
  }

  NavigableSet<String> secrets(VaultMount mount) {
    return Objects.requireNonNull(secretsByMount.get(mount.path()));
  }

  /** The mounts that have a secret for this path of the destination. */
  List<VaultMount> mountsOf(String targetPath) {
    return mounts.stream().filter(mount -> targetPath.startsWith(mount.targetPath(""))
        && secrets(mount).contains(targetPath.substring(mount.targetPath("").length()))).toList();
  }

  boolean includesMount(String path) {
    return secretsByMount.containsKey(path) || transitKeys.containsKey(path);
  }

  boolean isReachedBy(VaultRule rule) {
    PathGlob reach = rule.reach();
    return Stream.concat(secretsByMount.keySet().stream(), transitKeys.keySet().stream())
        .anyMatch(mount -> reach.overlaps(PathGlob.below(mount))
            || reach.overlaps(PathGlob.literal(mount.replaceFirst("/$", ""))));
  }
}
