package io.spike.cli.secret;

import io.spike.api.ListKeysRequest;
import io.spike.api.ListKeysResponse;
import io.spike.api.ListKeysResponse.SecretKeys;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The live secrets in a folder with their key names, as far as the caller may see them. Listing them reads no values.
 *
 * @param secrets by their path inside the folder
 * @param isComplete whether a secret that is not listed is known not to exist
 */
record FolderKeys(String prefix, SortedMap<String, SecretKeys> secrets, boolean isComplete) {

  /** @param action for the notice about the rotation controller's secrets, such as "comparing" */
  static FolderKeys list(SpikeClient client, String prefix, String action, Console console) throws CommandException {
    Map<String, SecretKeys> byPath = new HashMap<>();
    boolean isComplete = true;
    for (ListKeysRequest request = ListKeysRequest.below(prefix, "");;) {
      ListKeysResponse page = fetchPage(client, request);
      page.secrets().forEach(secret -> byPath.put(secret.path(), secret));
      isComplete &= page.coversFolder();
      if (page.next().isEmpty())
        break;
      request = request.next(page);
    }
    SortedMap<String, SecretKeys> secrets = new TreeMap<>();
    for (String path : FolderOperations.withoutRotatorSecrets(prefix, List.copyOf(byPath.keySet()), action, console)) {
      secrets.put(path.substring(prefix.length()), Objects.requireNonNull(byPath.get(path)));
    }
    return new FolderKeys(prefix, secrets, isComplete);
  }

  static ListKeysResponse fetchPage(SpikeClient client, ListKeysRequest request) throws CommandException {
    try {
      return client.call(SecretEndpoints.SECRET_KEYS, request);
    } catch (SpikeException e) {
      throw request.prefix().isEmpty() ? CallErrors.of(e, false) : SecretsByPath.errorForPath(e, request.prefix());
    }
  }
}
