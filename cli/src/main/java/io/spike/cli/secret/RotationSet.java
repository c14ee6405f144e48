package io.spike.cli.secret;

import io.spike.api.DerivedKey;
import io.spike.api.Rotation;
import io.spike.api.RotationCopiesResponse;
import io.spike.api.RotationRule;
import io.spike.api.SecretDetails;
import io.spike.api.SetRotationRequest;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Durations;
import io.spike.cli.config.kind.RotationRules;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;

/** The {@code spike secret rotation set} command. Flags that are not given keep the values of an existing rule. */
public final class RotationSet extends ClusterVerb {

  static final String FORCE = "--force";

  private static final String EVERY = "--every";
  private static final String TARGET = "--target";
  private static final String KEY = "--key";
  private static final String USER_KEY = "--user-key";
  private static final String LENGTH = "--length";
  private static final String MAX_WAIT = "--max-wait";
  private static final String WINDOW = "--window";
  private static final String DERIVE = "--derive";
  private static final String REMOVE_DERIVED = "--remove-derived";

  public RotationSet() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command
        .named("set", "<path>", "Add or change a secret's rotation rule.",
            "'spike rotator' carries it out. Without --target, it only stores random text and revokes nothing, and",
            "--key is required. Flags that you omit keep the values of an existing rule.",
            "\nExamples:\n  spike secret rotation set app/session --key signing-key --every 7d",
            "  spike secret rotation set tenants/acme/db --target shop-db --every 30d --window 'Sat 02:00-04:00'",
            "  spike secret rotation set tenants/acme/db --derive 'url=postgres://{{username|url}}:{{password|url}}@db/shop'")
        .with(Flag.value("DURATION", "time between rotations, such as 30d or 12h; 0 for only on request (default: 0)",
            EVERY))
        .with(Flag.value("NAME", "a database or program from the controller's configuration", TARGET).allowingEmpty())
        .with(Flag.value("KEY", "a key that gets a new value (default with --target: password); repeatable", KEY)
            .repeatable())
        .with(Flag.value("KEY", "the key with the database user (default: username)", USER_KEY))
        .with(Flag.value("N", "characters in a new value (default: 32)", LENGTH))
        .with(Flag.value("DURATION",
            "how long a scheduled rotation waits for readers of the previous version (default: 1d, or --every if shorter)",
            MAX_WAIT))
        .with(Flag.value("WINDOW",
            "when a routine rotation may start: '[DAYS] HH:MM-HH:MM [ZONE]', by default in UTC; '' for any time",
            WINDOW).allowingEmpty())
        .with(Flag
            .value("[PATH#]KEY=TEMPLATE",
                "a key, here or in another secret of the tenant, that follows each rotation; repeatable", DERIVE)
            .repeatable())
        .with(Flag.value("[PATH#]KEY", "stop updating a derived key; repeatable", REMOVE_DERIVED).repeatable())
        .with(forceFlag());
  }

  static Flag forceFlag() {
    return Flag.toggle("abandon a rotation in progress or a previous credential that still works", FORCE);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String path = SecretArguments.path(parsed.arguments(1, 1).getFirst());
    withFlags(RotationRules.DEFAULTS, parsed, List.of());
    List<DerivedKey> added = derivedKeys(parsed, DERIVE, path);
    List<DerivedKey> removed = derivedKeys(parsed, REMOVE_DERIVED, path);
    return client -> {
      SecretDetails details = client.details(path);
      Rotation old = details.rotation();
      RotationRule rule = withFlags(old == null ? RotationRules.DEFAULTS : old.rule(), parsed, added);
      if (rule.target().isEmpty() && !parsed.has(KEY) && (old == null || !old.rule().target().isEmpty()))
        throw CommandException.usage("a rule without a target stores random text that no database or provider knows; "
            + "name the system that must accept the new values with " + TARGET + ", or the keys to generate with " + KEY
            + ".");
      List<String> keys = details.versions().stream().filter(each -> each.number() == details.currentVersion())
          .flatMap(each -> each.keys().stream()).toList();
      for (String key : rule.keys()) {
        if (!keys.isEmpty() && !keys.contains(key))
          throw CommandException.usage(path + " has no key '" + key + "'; name the keys to rotate with " + KEY
              + ". It has: " + String.join(", ", keys) + ".");
      }
      RotationRule stored = client.rotations().set(new SetRotationRequest(path, rule, parsed.has(FORCE), removed))
          .orElseThrow().rule();
      console.out().println("OK");
      if (old != null && !old.rule().target().isEmpty() && !old.rule().target().equals(rule.target()))
        console.notice("warning: nothing was revoked at target " + old.rule().target()
            + "; if it has accepted this secret's credentials, revoke them there by hand");
      RotationCopiesResponse copies = RotationCopies.find(client, path);
      RotationCopies.print(copies, console);
      List<String> others = keys.stream()
          .filter(key -> stored.derivedKeysIn("").stream().noneMatch(derived -> derived.key().equals(key))
              && !copies.copies().contains(new RotationCopiesResponse.UnmanagedCopy(path, key)))
          .filter(key -> !rule.credentialKeys().contains(key) && !details.nonSecretKeys().contains(key)).toList();
      if (!others.isEmpty())
        console
            .notice(
                "these keys get no new secret value, so a leak can stay in rotation-debt: " + String.join(", ", others)
                    + ". If they are not secret, mark them with 'spike secret metadata put --non-secret-key'");
      if (old != null && (old.requested() > old.completed() || !old.id().isEmpty()))
        console.notice("the open rotation now continues with this rule; see 'spike secret rotation get'");
      if (old == null)
        console.notice("test the rule with 'spike secret rotate " + ShellWord.of(path) + "'");
      return ExitCode.OK;
    };
  }

  private static RotationRule withFlags(RotationRule base, ParsedArguments parsed, List<DerivedKey> added)
      throws CommandException {
    long every = seconds(parsed, EVERY, base.everySeconds());
    long maxWait = parsed.has(EVERY) && every > 0 ? Math.min(base.maxWaitSeconds(), every) : base.maxWaitSeconds();
    RotationRule rule = new RotationRule(parsed.value(TARGET, base.target()),
        parsed.has(KEY) ? parsed.values(KEY) : base.keys(), parsed.value(USER_KEY, base.userKey()),
        parsed.has(LENGTH) ? parsed.number(LENGTH) : base.length(), every, seconds(parsed, MAX_WAIT, maxWait),
        parsed.has(WINDOW) ? parsed.value(WINDOW, "") : null, added);
    String invalid = rule.validationError();
    if (invalid != null)
      throw CommandException.usage(invalid + ".");
    return rule;
  }

  private static List<DerivedKey> derivedKeys(ParsedArguments parsed, String flag, String rulePath)
      throws CommandException {
    String root = DerivedKey.tenantRoot(rulePath);
    List<DerivedKey> keys = new ArrayList<>();
    for (String text : parsed.values(flag)) {
      String[] parts = text.split("=", 2);
      if (flag.equals(DERIVE) != (parts.length == 2))
        throw CommandException
            .usage(DERIVE + " takes [PATH#]KEY=TEMPLATE, and " + REMOVE_DERIVED + " takes [PATH#]KEY.");
      int hash = parts[0].indexOf('#');
      if (hash < 0 && parts[0].contains("/"))
        throw CommandException.usage("separate the path from the key with '#', as in " + rulePath + "#url.");
      String path = hash < 0 ? rulePath : SecretArguments.path(parts[0].substring(0, hash));
      if (!DerivedKey.tenantRoot(path).equals(root))
        throw CommandException.usage(
            path + " is not in the tenant of " + rulePath + "; a derived key needs the full path of a secret there.");
      keys.add(new DerivedKey(path.equals(rulePath) ? "" : path.substring(root.length()), parts[0].substring(hash + 1),
          parts.length == 2 ? parts[1] : ""));
    }
    return keys;
  }

  private static long seconds(ParsedArguments parsed, String flag, long fallback) throws CommandException {
    if (!parsed.has(flag))
      return fallback;
    String text = parsed.value(flag, "");
    try {
      // Rounds up, because 0 has a meaning of its own.
      return text.matches("0+[smhd]?")
          ? 0
          : Math.max(1, Durations.parse(text).toSeconds());
    } catch (IllegalArgumentException _) {
      throw CommandException.usage(flag + " must be 0 or a duration such as 30d, 12h or 90m, at most 3650d.");
    }
  }
}
