package io.spike.rotator;

import io.spike.api.LoginResult;
import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.RotationVerification;
import io.spike.api.config.ConfigException;
import io.spike.api.config.ForeignAgents;
import io.spike.api.text.Printable;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.SvidSource;
import io.spike.server.ServerSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** {@code spike rotator check}, which examines targets with the controller's identity and settings. */
final class CheckCommand {

  static final String HELP = """
      Test targets without changing them: TLS, privileges, ownership, replicas, earlier users and the published credentials.
      Prints the SQL that repairs each problem. Needs the identity and the settings of 'spike rotator'.
      Exits with 10 for a problem, and otherwise with 9 if something could not be checked.

      Usage: spike rotator check [TARGET]... [--config FILE] [--flag VALUE]...
      """;

  private static final int EXIT_USAGE = 1;
  private static final int EXIT_FAILED = 2;

  private final SpikeClient spike;
  private final CheckReport report;
  private final Map<List<String>, String> pathByUser = new HashMap<>();

  CheckCommand(SpikeClient spike, CheckReport report) {
    this.spike = spike;
    this.report = report;
  }

  /** Returns the exit code. */
  static int run(List<String> arguments, Map<String, String> environment) {
    if (arguments.contains("--help") || arguments.contains("-h")) {
      System.out.print(HELP);
      return 0;
    }
    System.setProperty("logback.configurationFile", "io/spike/rotator/logback.xml");
    System.setProperty("SPIKE_SYSTEM_LOG_LEVEL", "WARN");
    List<String> names = new ArrayList<>();
    List<String> flags = new ArrayList<>();
    boolean isValue = false;
    for (String argument : arguments) {
      (isValue || argument.startsWith("-") ? flags : names).add(argument);
      isValue = !isValue && argument.startsWith("-") && !argument.contains("=");
    }
    try {
      ForeignAgents.refuse(environment);
      RotatorSettings settings = RotatorSettings.parse(flags, environment);
      return connectAndCheck(settings, select(settings.targets(), names));
    } catch (ConfigException | IOException | UncheckedIOException | IllegalArgumentException
        | IllegalStateException e) {
      System.err.println("spike rotator check: " + Printable.line(String.valueOf(e.getMessage())));
      return e instanceof ConfigException ? EXIT_USAGE : EXIT_FAILED;
    }
  }

  private static Map<String, TargetConfig> select(@Nullable Path file, List<String> names) throws ConfigException {
    Map<String, TargetConfig> targets = new TreeMap<>(file == null ? Map.of() : TargetsFile.read(file));
    if (targets.isEmpty()) {
      throw new ConfigException("there are no targets; name their file with --targets");
    }
    for (String name : names) {
      if (!targets.containsKey(name)) {
        throw new ConfigException("there is no target '" + name + "'; use " + String.join(", ", targets.keySet()));
      }
    }
    if (!names.isEmpty()) {
      targets.keySet().retainAll(names);
    }
    return targets;
  }

  private static int connectAndCheck(RotatorSettings settings, Map<String, TargetConfig> targets) throws IOException {
    ServerSettings common = settings.common();
    try (SvidSource identity = common.svid().open(common.identityTimeout(), _ -> true);
        SpikeClient spike = SpikeClient
            .open(ClientSettings.of(settings.addresses(), identity, common.roles()::isNexus))) {
      CheckReport report = new CheckReport(System.out::println);
      targets.forEach(new CheckCommand(spike, report)::check);
      return report.finish();
    }
  }

  void check(String name, TargetConfig target) {
    report.addComment("Target " + name);
    Optional<Values> admin = target.admin().isEmpty() ? Optional.of(Values.NONE) : read(target.admin());
    switch (target) {
      case TargetConfig.OfProgram program -> checkProgram(Path.of(program.command().getFirst()));
      case TargetConfig.OfDatabase database -> {
        Map<String, Long> lengthByPath = new TreeMap<>();
        Map<String, Set<String>> earlierUsersByPath = new TreeMap<>();
        database.usersByPath().forEach((path, users) -> read(path).ifPresent(secret -> {
          try {
            Optional<Rotation> rotation = spike.rotations().get(path);
            rotation.ifPresent(found -> lengthByPath.put(path, found.rule().length()));
            checkLogin(database, path, users, secret, rotation);
            earlierUsersByPath.put(path, PublishedUsers.find(spike, path, rotation.map(Rotation::rule)));
          } catch (SpikeException e) {
            report.addUnchecked(path, "cannot read its rule, versions or derived keys: " + e.getMessage());
          }
        }));
        admin.ifPresent(
            values -> new DatabaseCheck(database, report, pathByUser, earlierUsersByPath).run(values, lengthByPath));
      }
    }
  }

  private void checkProgram(Path program) {
    if (Files.isRegularFile(program) && Files.isExecutable(program)) {
      report.addSuccess(program + " is executable; it was not run");
    } else {
      report.add(new Problem(program + " is not an executable file; correct the target's command"));
    }
  }

  private void checkLogin(TargetConfig.OfDatabase database, String path, List<String> users, Values secret,
      Optional<Rotation> rotation) {
    String userKey = rotation.map(found -> found.rule().userKey()).orElse("username");
    String key = rotation.map(found -> found.rule().keys().getFirst()).orElse("password");
    Optional<String> user = users.stream()
        .filter(each -> database.database().loginName(each).equals(secret.get(userKey))).findFirst();
    if (user.isEmpty() || secret.get(key).isEmpty()) {
      report.add(new Problem(
          path + " needs the key '" + key + "', and in '" + userKey + "' one of " + String.join(", ", users)));
    } else if (rotation.map(Rotation::verification).map(RotationVerification::login)
        .filter(login -> login.outcome() == LoginResult.Outcome.REJECTED).isPresent()) {
      // Trying it again could lock the account.
      report.add(new Problem("the credential in " + path + " was rejected in the controller's last test; rotate it"));
    } else {
      Login login = new DatabaseLogins(database).tryPublished(user.get(), secret.get(key));
      if (login.outcome() == Login.Outcome.ACCEPTED) {
        report.addSuccess("the credential in " + path + " logs in");
      } else {
        report.add(new Problem("the credential in " + path + " cannot log in: " + login.error()));
      }
    }
  }

  private Optional<Values> read(String path) {
    try (ReadJsonResponse secret = spike.readJson(path, 0)) {
      return Optional.of(Values.of(secret));
    } catch (SpikeException e) {
      report.addUnchecked("all that needs " + path, "cannot read it: " + e.getMessage());
      return Optional.empty();
    }
  }
}
