package io.spike.rotator;

import io.spike.api.Rotation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tests the current credential with the program's {@code test} step. Programs trust the values in {@code new}, so those
 * that a rotation did not produce are passed only if they are harmless in a command or a query.
 */
record ProgramAccounts(Program program, Rotation rotation) implements Accounts {
  /** EX_TEMPFAIL of sysexits.h. */
  private static final int UNREACHABLE = 75;
  private static final Pattern PLAIN_SECRET = Pattern.compile("\\w[\\w+/=.:-]*");
  /** No URL or domain name, to which the program could send its credentials. */
  private static final Pattern PLAIN_NAME = Pattern.compile("\\w[\\w-]*");

  @Override
  public Login tryCurrent(SecretVersions versions) throws RotationException {
    Values tested = trustedValues(versions);
    try {
      Program.Exit exit = program.run("test", versions.current(), tested);
      return exit.status() == 0
          ? new Login(Login.Outcome.ACCEPTED, "")
          : new Login(exit.status() == UNREACHABLE ? Login.Outcome.UNREACHABLE : Login.Outcome.REJECTED,
              exit.describe("test"));
    } catch (RotationException e) {
      return new Login(Login.Outcome.UNREACHABLE, String.valueOf(e.getMessage()));
    }
  }

  private Values trustedValues(SecretVersions versions) throws RotationException {
    // In that version, every key that the program expects in "new" came from the rotation.
    Values published = versions.valuesOf(rotation.version()).orElse(Values.NONE);
    List<String> rotated = rotation.rule().keys();
    Map<String, String> trusted = new HashMap<>(versions.current().byKey());
    trusted.entrySet().removeIf(each -> !each.getValue().equals(published.byKey().get(each.getKey()))
        && !(rotated.contains(each.getKey()) ? PLAIN_SECRET : PLAIN_NAME).matcher(each.getValue()).matches());
    if (!trusted.keySet().containsAll(rotated)) {
      throw new RotationException(
          "a rotated key is missing, or was written by hand with characters that are not passed to a program; run 'spike secret rotate'");
    }
    return new Values(trusted);
  }
}
