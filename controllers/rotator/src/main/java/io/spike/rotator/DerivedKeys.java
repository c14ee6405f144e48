package io.spike.rotator;

import io.spike.api.DerivedKey;
import io.spike.api.DerivedKeyGrantsResponse.DerivedKeyGrant;
import io.spike.api.ReadJsonResponse;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Keeps a rule's derived keys equal to their templates, for one attempt. */
record DerivedKeys(SpikeClient spike, Rotation rotation, Accounts accounts, SecretVersions versions) {
  private static final int ATTEMPTS = 3;

  /**
   * @param versions the current one of each other secret; empty unless all are up to date
   * @param error which are not, and why
   */
  record Update(List<Long> versions, String error) {
    static final Update NONE = new Update(List.of(), "");
  }

  private interface Action {
    /** Returns the secret's current version. */
    long run(String path, List<DerivedKeyGrant> keys) throws RotationException;
  }

  /** These changes, and the derived keys of the rule's own secret that go into the same version. */
  Values withOwn(Values changes) {
    return changes.with(render(rotation.rule().derivedKeysIn(""), versions.current().with(changes.byKey())).byKey());
  }

  private static Values render(List<DerivedKey> keys, Values source) {
    return new Values(keys.stream().collect(Collectors.toMap(DerivedKey::key, key -> key.render(source::get))));
  }

  /** Finds most obstacles before a routine rotation changes anything. */
  void requireWritable() throws RotationException {
    String error = forEachSecret((path, _) -> {
      try (ReadJsonResponse secret = spike.readJson(path, 0)) {
        return secret.version();
      }
    }).error;
    if (!error.isEmpty()) {
      throw new RotationException(error);
    }
  }

  Update compareAll() {
    String outdated = "they differ, and this cluster has not taken over the rule; resume it after a restore, or run 'spike secret rotation test' after the last import";
    if (!versions.current().containsAll(withOwn(Values.NONE))) {
      return new Update(List.of(), failure(List.of(rotation.path()), outdated));
    }
    return forEachSecret((path, grants) -> {
      try (ReadJsonResponse secret = spike.readJson(path, 0)) {
        if (!Values.of(secret).containsAll(wanted(grants))) {
          throw new RotationException(outdated);
        }
        return secret.version();
      }
    });
  }

  Update repairAll() {
    try {
      versions.publish(withOwn(Values.NONE));
      return updateOthers(rotation.version());
    } catch (SpikeException e) {
      return new Update(List.of(), failure(List.of(rotation.path()), describe(e)));
    }
  }

  private Values wanted(List<DerivedKeyGrant> grants) {
    return render(grants.stream().map(DerivedKeyGrant::derivedKey).toList(), versions.current());
  }

  private static String failure(List<String> paths, String cause) {
    return "cannot update the derived keys of " + String.join(", ", paths) + ": " + cause;
  }

  /** @param published the version that a rotation last wrote */
  Update updateOthers(long published) {
    return forEachSecret((path, grants) -> {
      for (int attempt = 1;; attempt++) {
        try {
          return update(path, grants, published);
        } catch (SpikeException e) {
          if (e.kind() != SpikeException.Kind.CONFLICT || attempt == ATTEMPTS) {
            throw e;
          }
        }
      }
    });
  }

  private long update(String path, List<DerivedKeyGrant> grants, long published) throws RotationException {
    Values wanted = wanted(grants);
    try (ReadJsonResponse secret = spike.readJson(path, 0)) {
      if (Values.of(secret).containsAll(wanted)) {
        return secret.version();
      }
      // A database has confirmed the value. Otherwise any writer of the rule's secret could put text into this one.
      if (accounts.users().isEmpty() && !hasCurrentValues(published)
          && !grants.stream().allMatch(grant -> hasCurrentValues(grant.version()))) {
        throw new RotationException("the value was changed by hand; rotate it, or derive the key again");
      }
      // After the read, so that a newer credential from another controller is not overwritten.
      if (spike.readMetadata(rotation.path()).currentVersion() != versions.currentNumber()) {
        throw new RotationException("the rule's secret has changed meanwhile");
      }
      return SecretVersions.patch(spike, path, secret.version(), wanted);
    }
  }

  private boolean hasCurrentValues(long version) {
    return versions.valuesOf(version).filter(values -> rotation.rule().keys().stream()
        .allMatch(key -> values.get(key).equals(versions.current().get(key)))).isPresent();
  }

  /** A failure does not stop the others. */
  private Update forEachSecret(Action action) {
    List<String> paths = rotation.rule().derivedPaths();
    String userError = fixedUserError();
    if (paths.isEmpty()) {
      return new Update(List.of(), userError);
    }
    List<DerivedKeyGrant> grants = spike
        .call(RotationEndpoints.DERIVED_KEY_GRANTS, new ReadMetadataRequest(rotation.path())).grants();
    List<Long> current = new ArrayList<>();
    Map<String, List<String>> failedByCause = new LinkedHashMap<>();
    for (String relative : paths) {
      List<DerivedKey> keys = rotation.rule().derivedKeysIn(relative);
      String path = keys.getFirst().fullPath(rotation.path());
      try {
        current.add(action.run(path, requireGranted(keys, grants)));
      } catch (RotationException | SpikeException e) {
        failedByCause.computeIfAbsent(describe(e), _ -> new ArrayList<>()).add(path);
      }
    }
    return failedByCause.isEmpty()
        ? new Update(current, userError)
        : new Update(List.of(), failedByCause.entrySet().stream().map(each -> failure(each.getValue(), each.getKey()))
            .collect(Collectors.joining("; ")));
  }

  /** With two users, a fixed name would get the other one's password. Empty if there is none. */
  private String fixedUserError() {
    RotationRule rule = rotation.rule();
    if (!(accounts instanceof DatabaseAccounts database) || database.users().size() < 2) {
      return "";
    }
    return rule.derivedKeys().stream().filter(key -> !key.sourceKeys().contains(rule.userKey()))
        .filter(key -> (!key.path().isEmpty()
            && rule.derivedKeysIn(key.path()).stream().allMatch(other -> other.isSecret(rule)))
            || database.users().stream().map(database::loginName).anyMatch(key.render(_ -> " ")::contains))
        .findFirst().map(key -> "the derived key " + key.key() + " does not follow the user, which alternates; put {{"
            + rule.userKey() + "|url}} into its template, or derive the user's key in the same secret")
        .orElse("");
  }

  private List<DerivedKeyGrant> requireGranted(List<DerivedKey> keys, List<DerivedKeyGrant> grants)
      throws RotationException {
    List<DerivedKeyGrant> granted = grants.stream().filter(grant -> keys.contains(grant.derivedKey())).toList();
    if (granted.size() < keys.size()) {
      throw new RotationException("whoever derived them has lost access, or another rule has them; review them, and "
          + "derive them again with 'spike secret rotation set --derive'");
    }
    if (accounts.users().isEmpty()
        && !keys.stream().allMatch(key -> rotation.rule().keys().containsAll(key.sourceKeys()))) {
      throw new RotationException(
          "only a database's user can be derived into another secret; write it into the template");
    }
    return granted;
  }

  private static String describe(Exception failure) {
    if (failure instanceof SpikeException e && e.kind() == SpikeException.Kind.NOT_FOUND) {
      return "there is no current version; undelete it, or use 'spike secret rotation set --remove-derived'";
    }
    return failure instanceof SpikeException e && e.kind() == SpikeException.Kind.DENIED
        ? "the controller needs the read, write and execute permissions there"
        : String.valueOf(failure.getMessage());
  }
}
