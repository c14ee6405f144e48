package io.spike.cli.importing;

import com.google.re2j.Pattern;
import io.spike.api.AuditQuery;
import io.spike.api.Issuer;
import io.spike.api.LoginRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.importing.VerifyReport.Result;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds out which imported roles are known to log in. Comparing definitions cannot show that, because an import guesses
 * what Vault does not store, such as the audience of a pod's JWT. For one run.
 */
final class LoginVerifier {

  private final ImportTarget target;
  private final TargetIssuers issuers;
  private final List<ConvertedMethod> methods;
  private final VerifyReport report;
  private final Set<String> sampledRoles = new HashSet<>();
  private @Nullable Set<String> actors;

  LoginVerifier(ImportRun run, List<ConvertedMethod> methods, VerifyReport report) {
    this.target = run.target();
    this.issuers = new TargetIssuers(run);
    this.methods = methods;
    this.report = report;
  }

  void verify(List<SampleJwt> samples, Predicate<VaultRole> isImported) throws CommandException {
    for (SampleJwt sample : samples) {
      logIn(sample);
    }
    for (ConvertedMethod method : methods) {
      Set<String> used = issuers.find(method.source().name()).map(this::rolesWithLogins).orElse(Set.of());
      method.roles().stream().filter(isImported).filter(role -> !sampledRoles.contains(role.fullName()))
          .filter(role -> role.login() == null ? !hasSvidLogin(role) : !used.contains(role.login().name()))
          .forEach(role -> report.addUntestedRole(role.fullName()));
    }
  }

  /** Vault is not tried, because a login there can create an entity. The token is discarded. */
  private void logIn(SampleJwt sample) throws CommandException {
    ConvertedMethod method = methods.stream()
        .filter(each -> (sample.login() + "/").startsWith(each.source().name() + "/"))
        .findFirst().orElseThrow(() -> CommandException.usage(
            SampleJwt.FLAG + " " + sample.login() + " names no auth method of this import; see 'vault auth list'."));
    String name = method.source().name();
    String role = sample.login().equals(name)
        ? ""
        : sample.login().substring(name.length() + 1).toLowerCase(Locale.ROOT);
    sampledRoles.add(name + "/" + (role.isEmpty() ? method.defaultRole() : role));
    // A login would otherwise fall back to a system issuer of the same name.
    if (issuers.find(name).isEmpty()) {
      report.add(Result.MISSING, "login " + sample.login(), "its issuer is not imported");
      return;
    }
    try {
      target.client().call(AuthEndpoints.LOGIN, new LoginRequest(target.tenant(), name, role, sample.jwt()));
    } catch (SpikeException e) {
      report.add(e.kind() == SpikeException.Kind.DENIED ? Result.NARROWER : Result.UNKNOWN, "login " + sample.login(),
          sample.file() + ": " + e.getMessage());
    }
  }

  /** A login from before the issuer's last change says nothing about its current keys and conditions. */
  private Set<String> rolesWithLogins(Issuer issuer) {
    String prefix = target.fullPath("auth/" + issuer.name() + "/role/");
    return count(logins().prefix(prefix).from(issuer.version()).groupBy("path"))
        .keySet().stream().map(path -> path.substring(prefix.length()).split("/", 2)[0]).collect(Collectors.toSet());
  }

  private boolean hasSvidLogin(VaultRole role) {
    if (actors == null)
      actors = count(logins().groupBy("actor")).keySet();
    return actors.stream().anyMatch(Pattern.compile(role.ids().startPattern())::matches);
  }

  /** Gaps need no report: a missing record only makes its role count as untested. */
  private Map<String, Long> count(AuditQuery.Builder query) {
    return target.client().audit().onGap(_ -> {}).count(query.build());
  }

  private static AuditQuery.Builder logins() {
    return AuditQuery.builder().operation("login").outcome("done");
  }
}
