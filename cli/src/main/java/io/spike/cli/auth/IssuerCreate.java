package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** The {@code spike auth issuer create} command: registers a trusted JWT issuer, so that its users can log in. */
final class IssuerCreate extends ClusterVerb {

  private static final String PRESET = "--preset";
  private static final String APP_ROLE = "--approle";

  IssuerCreate() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return IssuerWriter.addDryRunTo(IssuerFlags.addTo(Command.named("create", "<name>",
        "Trust an issuer of JWTs, so that its users can log in.",
        """
            The name is also the Vault auth path: auth/<name>/login. The signing keys are found by discovery at the issuer's
            URL unless a flag gives another source. --preset or --spiffe-id creates the role 'default'; add other roles with
            'spike auth role put'.

            Examples:
              spike auth issuer create github --preset github --audience spike --bound-claim repository_owner=acme
              spike auth issuer create kubernetes --preset kubernetes --audience spike --keys jwks.json
              spike auth issuer create sso --issuer https://sso.example.org --client-id spike --spiffe-id '/people/{sub|escape}'""")
        .with(Flag.value("PRESET", "use the issuer URL and SPIFFE ID template for kubernetes, github or gitlab", PRESET)
            .withChoices(IssuerPreset.names()))
        .with(Flag.toggle("accept AppRole secret IDs instead of JWTs", APP_ROLE))
        .with(Flag.value("CLAIM", "the claim from which the role 'default' takes the caller's groups",
            RoleFlags.GROUPS_CLAIM))
        .with(Flag.value("TEMPLATE",
            "SPIFFE ID that the role 'default' assigns; a segment such as {sub} is replaced by that JWT claim",
            IssuerFlags.SPIFFE_ID))));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    IssuerPreset preset = parsed.has(PRESET) ? IssuerPreset.named(parsed.value(PRESET, "")) : null;
    UnaryOperator<Issuer> applyFlags = IssuerFlags.parseUpdate(parsed, console);
    if (parsed.has(APP_ROLE)) {
      parsed.rejectTogether(APP_ROLE, PRESET, IssuerFlags.SPIFFE_ID, RoleFlags.GROUPS_CLAIM);
      return client -> {
        new IssuerWriter(client, parsed, console).create(
            applyFlags.apply(Issuer.appRole(name, IssuerFlags.tenant(parsed))),
            "Add a role with 'spike auth role put'.");
        return ExitCode.OK;
      };
    }
    if (preset == null && !parsed.has("--issuer") && !parsed.has(IssuerFlags.ALLOW_MISSING_ISS))
      throw CommandException.usage("--issuer or " + PRESET + " is required.");
    if (preset == null)
      parsed.rejectDependentsWithout(IssuerFlags.SPIFFE_ID, RoleFlags.GROUPS_CLAIM);
    return client -> {
      String tenant = IssuerFlags.tenantOrOwn(parsed, client);
      String url = parsed.value("--issuer", preset == null ? "" : preset.issuer());
      String spiffeId = parsed.value(IssuerFlags.SPIFFE_ID, preset == null ? "" : preset.spiffeId(tenant, name));
      List<IssuerRole> roles = spiffeId.isEmpty()
          ? List.of()
          : List.of(new IssuerRole(IssuerRole.DEFAULT, spiffeId, Map.of(), "", 0, 0, 0,
              parsed.value(RoleFlags.GROUPS_CLAIM, "")));
      Issuer desired = applyFlags
          .apply(Issuer.builder(name).tenant(tenant).issuer(url).discoveryUrl(url).roles(roles).build());
      if (preset != null)
        preset.requireBoundClaim(tenant, desired.boundClaims());
      IssuerWriter writer = new IssuerWriter(client, parsed, console);
      String nextStep = roles.isEmpty()
          ? "Nobody can log in until you add a role with 'spike auth role put'."
          : "Role 'default' logs callers in as " + spiffeId;
      boolean isForPods = preset == IssuerPreset.KUBERNETES && !parsed.has(IssuerFlags.EXPIRY_CLAIM);
      writer.create(isForPods ? withWarnAfter(client, desired) : desired, nextStep);
      return ExitCode.OK;
    };
  }

  /** Below feature level 8, that is not the default. A script that repeats the creation keeps the stored setting. */
  private static Issuer withWarnAfter(SpikeClient client, Issuer desired) {
    Optional<Issuer> stored = IssuerLookup.find(client, desired.tenant(), desired.name());
    return desired.toBuilder().expireAtWarnAfter(stored.map(Issuer::expireAtWarnAfter).orElse(true))
        .ignoreWarnAfter(stored.filter(Issuer::ignoreWarnAfter).isPresent()).build();
  }
}
