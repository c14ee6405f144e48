package io.spike.cli.audit;

import io.spike.api.RevocationImpactResponse.StalledKey;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import io.spike.api.SetRotationRequest;
import io.spike.api.text.Printable;
import io.spike.cli.command.Console;
import io.spike.cli.command.RevocationImpact;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rotations for a set of exposed secrets, with what each one breaks and takes over. Not thread-safe. */
final class RotationPlan {

  private final SpikeClient client;
  private final List<PlannedRotation> steps;
  /** Filled on demand, so that without a prompt no revocation waits for the searches of later ones. */
  private final Map<String, RevocationImpact> impacts = new HashMap<>();

  RotationPlan(SpikeClient client, List<SecretUse> debt) {
    this.client = client;
    // The other rows are items of incidents that are no secrets.
    this.steps = debt.stream().filter(use -> use.incident().isEmpty() || use.version() != 0)
        .collect(Collectors.groupingBy(SecretUse::path, TreeMap::new, Collectors.toList())).entrySet().stream()
        .map(secret -> PlannedRotation.of(client, secret.getKey(), secret.getValue())).toList();
  }

  List<PlannedRotation> steps() {
    return steps;
  }

  private RevocationImpact impactOf(Rotation rotation) {
    return impacts.computeIfAbsent(rotation.path(), _ -> RevocationImpact.find(client, rotation));
  }

  /** The step's own detail, and how it affects or depends on other secrets. */
  String describe(PlannedRotation step) {
    List<String> phrases = new ArrayList<>(List.of(step.detail()));
    Rotation rotation = step.rotation();
    if (rotation != null) {
      impactOf(rotation).takeovers().forEach(key -> phrases.add("take over " + describeTakeover(key)));
      impactOf(rotation).describe(true).forEach(phrase -> phrases.add("this " + phrase));
    }
    step.derivedKeys().forEach(key -> phrases.add(
        updates(step.path(), key) ? "another secret's rotation updates " + key : "this plan does not update " + key));
    return String.join("; ", phrases);
  }

  /** Shows the template, because its author chose where applications send the password. */
  private static String describeTakeover(StalledKey key) {
    return "the derived key " + RevocationImpact.nameOf(key) + "=" + Printable.line(key.derivedKey().template());
  }

  private boolean updates(String path, String key) {
    return steps.stream().flatMap(step -> Stream.ofNullable(step.rotation()))
        .anyMatch(source -> source.rule().derivedKeys().stream()
            .anyMatch(each -> each.key().equals(key) && each.fullPath(source.path()).equals(path))
            && !impactOf(source).hasObstacle(path));
  }

  /** Takes over the planned keys, warns of what breaks, and requests the revocation even if the takeover fails. */
  Rotation request(Rotation planned, Console console) {
    RevocationImpact impact = impactOf(planned);
    boolean isTakenOver = impact.takeovers().isEmpty() || takeOver(planned, impact.takeovers(), console);
    impact.warn(console, planned.path(), isTakenOver);
    return client.rotations().rotate(planned.path(), true);
  }

  private boolean takeOver(Rotation planned, List<StalledKey> keys, Console console) {
    RotationRule rule = planned.rule();
    String failure = "did not take over the derived keys of " + planned.path() + ": ";
    try {
      if (!client.rotations().get(planned.path()).map(Rotation::rule).equals(Optional.of(rule))) {
        console.notice(failure + "its rule has changed since the plan");
        return false;
      }
      client.rotations()
          .set(new SetRotationRequest(planned.path(),
              new RotationRule(rule.target(), rule.keys(), rule.userKey(), rule.length(),
                  rule.everySeconds(), rule.maxWaitSeconds(), null, keys.stream().map(StalledKey::derivedKey).toList()),
              false));
      keys.forEach(key -> console.notice("took over " + describeTakeover(key)));
      return true;
    } catch (SpikeException e) {
      console.notice(failure + e.getMessage());
      return false;
    }
  }
}
