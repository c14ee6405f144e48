package io.spike.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.check.Register.Step;
import io.spike.chaos.history.Action;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("chaos")
class PorcupineIT {

  private static final int HISTORIES = 1000;
  private static final List<Action> ACTIONS = List.of(Action.READ, Action.READ, Action.PUT, Action.CAS, Action.PATCH);

  @Test
  void ownLinearizabilityCheckerAgreesWithPorcupineOnRandomHistories(@TempDir Path directory) throws Exception {
    Prerequisites.requireCommand("go", "go", "version");
    Path program = directory.resolve("porcupine");
    PorcupineChecker.build(Spike.root(), program);
    Random random = new Random(1);
    Map<String, List<Step>> registers = new TreeMap<>();
    for (int i = 0; i < HISTORIES; i++) {
      List<Step> steps = linearizable(random);
      registers.put("valid" + i, steps);
      registers.put("damaged" + i, damaged(steps, random));
    }

    List<String> rejected = registers.entrySet().stream()
        .filter(register -> LinearizabilityChecker.findViolation(register.getValue()).isPresent())
        .map(Map.Entry::getKey)
        .toList();

    assertThat(rejected).allMatch(key -> key.startsWith("damaged")).hasSizeBetween(HISTORIES / 4, HISTORIES - 1);
    assertThat(new PorcupineChecker(program, directory).check(registers))
        .allMatch(line -> line.contains("not linearizable"))
        .map(line -> line.substring(0, line.indexOf(':'))).containsExactlyInAnyOrderElementsOf(rejected);
  }

  /** Executes operations one after another, and widens each one's interval around its moment. */
  private static List<Step> linearizable(Random random) {
    List<Step> steps = new ArrayList<>();
    long version = 0;
    Map<String, String> data = new HashMap<>();
    for (long time = 100; time < 250; time += 10) {
      Action action = ACTIONS.get(random.nextInt(ACTIONS.size()));
      long expected = Math.max(0, version - random.nextInt(2));
      boolean ok = action == Action.PUT || (action == Action.CAS ? expected == version : version > 0);
      Map<String, String> fields = Map.of("field" + random.nextInt(2), "value" + random.nextInt(3));
      boolean writes = ok && action != Action.READ;
      if (writes) {
        version++;
        if (action != Action.PATCH) {
          data.clear();
        }
        data.putAll(fields);
      }
      long end = writes && random.nextInt(10) == 0 ? Long.MAX_VALUE : time + random.nextInt(30);
      steps.add(new Step("r" + time, time - random.nextInt(30), end, action, ok, expected,
          writes || random.nextBoolean() ? version : 0, action == Action.READ ? Map.copyOf(data) : fields));
    }
    return steps;
  }

  /** The result may still be linearizable. */
  private static List<Step> damaged(List<Step> steps, Random random) {
    List<Step> damaged = new ArrayList<>(steps);
    Step step = damaged.remove(random.nextInt(damaged.size()));
    Step other = damaged.get(random.nextInt(damaged.size()));
    int damage = random.nextInt(4);
    if (damage > 0) {
      Step time = damage == 1 ? other : step;
      damaged.add(new Step(step.id(), time.call(), time.end(), step.action(), step.ok() != (damage == 2),
          step.expected(), step.version(), damage == 3 ? other.data() : step.data()));
    }
    return damaged;
  }
}
