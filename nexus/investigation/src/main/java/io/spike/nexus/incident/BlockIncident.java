package io.spike.nexus.incident;

import io.spike.api.text.ShellWord;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import java.util.List;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The incident of a block, which succeeds even if that cannot be stored.
 *
 * @param id empty if none was stored, which a warning explains
 */
record BlockIncident(String id, List<String> warnings) {

  private static final Logger LOG = LoggerFactory.getLogger(BlockIncident.class);

  /** @param noun what the subject is: a login or an ID */
  static BlockIncident open(Call call, String noun, String subject, Callable<String> opening)
      throws InterruptedException {
    try {
      return new BlockIncident(opening.call(), List.of());
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("cannot open an incident for a block by {}: {}", call.principal(), e.toString());
      String cause = e instanceof Failure failure && failure.message() != null ? " (" + failure.message() + ")" : "";
      return new BlockIncident("", List.of("no incident was stored" + cause + ", so nothing tracks what this " + noun
          + " took; run 'spike incident open " + ShellWord.of(subject) + "' later, or with --dry-run now"));
    }
  }

  static List<String> warningsAfterUnblock(String noun, String subject, List<String> incidents) {
    return incidents.stream().map(id -> "this " + noun + " is exposed again in incident " + id
        + "; if that is intended, run 'spike incident resolve " + id + " " + ShellWord.of(subject)
        + " --force --reason REASON'").toList();
  }
}
