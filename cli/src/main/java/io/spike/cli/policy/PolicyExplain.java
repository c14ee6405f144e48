package io.spike.cli.policy;

import io.spike.api.EscapedIds;
import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.config.kind.PolicyFields;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.RoleGrants;
import io.spike.client.CallOptions;
import java.io.PrintStream;
import java.util.List;

/** {@code spike policy explain}: whether an identity has a permission, and why or why not. */
public final class PolicyExplain extends ClusterVerb {

  private static final String SPIFFE_ID = "--spiffe-id";
  private static final String PATH = "--path";
  private static final String ACTION = "--action";

  public PolicyExplain() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments.addTo(Format.addTo(Command.named("explain", "[subject]",
        "Check whether an identity has a permission, and show the policy that grants it.",
        "The subject is an address, a SPIFFE ID or another name that 'spike access grant' accepts.",
        "Exits with 0 if allowed and 3 if denied. A denial also lists the policies that almost match." + "\n\nExample:"
            + "\n  spike policy explain ann@example.org --path app/db --action read")
        .with(Flag.value("ID", "the subject, in place of the argument", SPIFFE_ID))
        .with(Flag.value("PATH",
            "a secret path, spike/system/acl (manage policies), spike/system/secret (list all secrets) or "
                + "spike/system/cipher/exec (encrypt and decrypt); required",
            PATH))
        .with(Flag.value("WORD",
            "permission to check: read or get (values), metadata, list, put (add versions), delete, undelete, "
                + "write (also destroy), "
                + "execute (encrypt and decrypt) or super (all); required",
            ACTION))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(0, parsed.has(SPIFFE_ID) ? 0 : 1);
    String subject = arguments.isEmpty() ? parsed.value(SPIFFE_ID, "") : arguments.getFirst();
    if (subject.isEmpty())
      throw CommandException.usage("a subject or " + SPIFFE_ID + " is required.");
    for (String flag : List.of(PATH, ACTION)) {
      if (parsed.value(flag, "").isEmpty())
        throw CommandException.usage(flag + " is required.");
    }
    ExplainRequest request = new ExplainRequest(EscapedIds.fromReadable(subject),
        parsed.value(PATH, ""),
        PolicyFields.requirePermission(parsed.value(ACTION, ""), ""));
    Format format = Format.of(parsed);
    return client -> {
      ExplainAnswer response = client.explain(request);
      print(console.out(), format, response);
      return response.allowed() ? ExitCode.OK : ExitCode.DENIED;
    };
  }

  private static void print(PrintStream out, Format format, ExplainAnswer response) {
    new Renderer(out, format).print(RawJson.of(Codecs.of(ExplainAnswer.class).encode(response)), () -> {
      ExplainAnswer.PolicyVersion policy = response.policy();
      out.println((response.allowed() ? "Allowed: " : "Denied: ") + response.reason()
          + (policy == null ? "" : ", written at " + policy.position()));
      response.near().forEach(closeMatch -> out.print("  policy " + closeMatch.policy().name() + " version "
          + closeMatch.policy().version() + ", written at " + closeMatch.policy().position() + ", "
          + closeMatch.missing() + "\n"));
      response.credentials()
          .forEach(each -> out.println("  with "
              + (each.issuer().isEmpty() ? "an SVID" : "a login through " + each.issuer())
              + (each.seen() ? "" : " (none seen)") + (each.granted() ? ": has the permission: " : ": denied: ")
              + each.reason()));
      response.roles().forEach(role -> out.println("  login role: " + RoleGrants.describe(role)));
    });
  }
}
