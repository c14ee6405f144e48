package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.cli.VaultMove.Session;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the same changes in Vault and in its imported copy, in a random order. After each change, no login or token may
 * read more in SPIKE than in Vault, unless a message has announced that.
 */
final class ChangesAfterImport {
  private static final String JOB_ROLE = "{'role_type':'jwt','user_claim':'sub','bound_audiences':'vault','token_policies':'jobs'";

  private final VaultMove move;
  private final Random random;
  private final Set<String> secrets;
  private final Map<String, Function<Session, Optional<Session>>> logins = new TreeMap<>();
  private final List<Tokens> tokens = new ArrayList<>();
  /** By the secret in an added mount, the output of the command that added the mount. */
  private final Map<String, String> mountMessages = new HashMap<>();
  private final List<String> history = new ArrayList<>();
  private final List<String> gains = new ArrayList<>();

  /** The tokens that one login or token creation returned on the two sides. */
  private record Tokens(String role, Session inVault, Session inSpike) {}

  /** Adds the roles that the changes need to Vault. Call it before the import. */
  ChangesAfterImport(VaultMove move, TestProvider provider, Random random, Set<String> secrets) {
    this.move = move;
    this.random = random;
    // A sample is enough, because no change affects only some secrets of a mount.
    this.secrets = new TreeSet<>(secrets.stream()
        .collect(Collectors.toMap(secret -> secret.split("/", 2)[0], secret -> secret, (first, _) -> first)).values());
    move.policy("jobs", "secret/data/* read");
    move.authMethod("jobs", "jwt", provider.staticConfig().replaceFirst("\\{", "{'default_role':'deploy',"));
    for (String role : List.of("deploy", "test")) {
      move.vault.write("auth/jobs/role/" + role, JOB_ROLE + "}");
      for (String branch : List.of("main", "feature")) {
        String jwt = provider.jwt(branch, Map.of("ref", branch));
        logins.put("jobs/" + role + " on " + branch,
            side -> side.logIn("jobs", role.equals("deploy") ? "" : role, jwt));
      }
    }
    move.appRole("launcher", "secret/data/* read", "auth/token/create update");
    Stream.of("app", "db", "other", "launcher")
        .forEach(role -> logins.put("approle/" + role, side -> side.logInWithAppRole(role)));
  }

  /** Returns the access that SPIKE alone grants without a message. */
  List<String> findSilentGains() {
    tokens.addAll(logInOnBothSides());
    assertThat(tokens).hasSameSizeAs(logins.keySet());
    List<Runnable> changes = new ArrayList<>(List.of(
        () -> addMount("apple"), () -> addMount("payroll"),
        this::createAndRevokeTokens,
        () -> deleteRole("approle", List.of("app", "db", "other").get(random.nextInt(3))),
        () -> narrowOrDeleteRole("deploy"), () -> narrowOrDeleteRole("deploy"), () -> narrowOrDeleteRole("test")));
    Collections.shuffle(changes, random);
    for (Runnable change : changes) {
      change.run();
      Stream.concat(tokens.stream(), logInOnBothSides().stream()).forEach(this::compareReads);
    }
    return gains;
  }

  private void addMount(String name) {
    Shell.Result creationInSpike = move.applyMount(name);
    if (creationInSpike.exitCode() != 0) {
      assertThat(creationInSpike.err()).contains("would also grant access to " + name);
      return;
    }
    history.add("add mount " + name);
    move.mount(name, 2);
    String secret = name + "/data/db";
    mountMessages.put(secret, creationInSpike.toString());
    Stream.of(move.vault, move.spike).forEach(side -> side.write(secret, "{'data':{'v':'new'}}"));
    secrets.add(secret);
  }

  /** Narrows the role at the first call, and deletes it at the second. */
  private void narrowOrDeleteRole(String role) {
    if (history.contains("narrow " + role)) {
      deleteRole("jobs", role);
      return;
    }
    history.add("narrow " + role);
    move.vault.write("auth/jobs/role/" + role, JOB_ROLE + ",'bound_claims':{'ref':'main'}}");
    move.runInTenant("auth role update jobs " + role + " --bound-claim ref=main --yes");
  }

  private void deleteRole(String method, String role) {
    history.add("delete " + role);
    move.vault.call("DELETE", "auth/" + method + "/role/" + role, "");
    move.runInTenant("auth role delete " + method + " " + role + " --yes");
  }

  private void createAndRevokeTokens() {
    history.add("create tokens and revoke their parents");
    for (Tokens parent : logInOnBothSides()) {
      Optional<Tokens> child = pair(parent.role + " by token creation", createToken(parent.inVault),
          createToken(parent.inSpike));
      assertThat(child.isPresent()).as(parent.role).isEqualTo(parent.role.equals("approle/launcher"));
      child.ifPresent(this::compareReads);
      Stream.of(parent.inVault, parent.inSpike).forEach(token -> token.write("auth/token/revoke-self", "{}"));
      compareReads(parent);
      child.ifPresent(tokens::add);
    }
  }

  private static Optional<Session> createToken(Session parent) {
    return parent.afterLogin(parent.send("POST", "auth/token/create", "{}"));
  }

  private List<Tokens> logInOnBothSides() {
    return logins.entrySet().stream().flatMap(
        login -> pair(login.getKey(), login.getValue().apply(move.vault), login.getValue().apply(move.spike)).stream())
        .toList();
  }

  /** @param login starts with the method and role */
  private Optional<Tokens> pair(String login, Optional<Session> inVault, Optional<Session> inSpike) {
    if (inSpike.isPresent() && inVault.isEmpty())
      gains.add(login + " gets a token after " + history);
    return inVault.flatMap(there -> inSpike.map(here -> new Tokens(login.split(" ", 2)[0], there, here)));
  }

  private void compareReads(Tokens pair) {
    secrets.stream().filter(secret -> pair.inVault.read(secret) != 200 && pair.inSpike.read(secret) == 200)
        .filter(secret -> !mountMessages.getOrDefault(secret, "").contains("'vault/" + pair.role + " "))
        .forEach(secret -> gains.add(pair.role + " reads " + secret + " after " + history));
  }
}
