package io.spike.cli.tenancy;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.Verb;
import io.spike.cli.connection.ClusterTrustDomain;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The {@code spike tenancy check} command: checks that tenants are isolated from each other, either in the secret store
 * or in Kubernetes, because each needs its own credentials.
 */
public final class TenancyCheck implements Verb {

  private static final String LEVEL = "--level";
  private static final String KUBERNETES = "--kubernetes";
  private static final String KUBECONFIG = "--kubeconfig";
  private static final String KUBE_CONTEXT = "--kube-context";
  private static final String OPERATOR = "--operator";
  private static final int MAX_LEVEL = 3;

  private final Verb storeCheck = new StoreCheckCommand();

  @Override
  public Command command() {
    return storeCheck.command();
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    parsed.rejectDependentsWithout(KUBERNETES, KUBECONFIG, KUBE_CONTEXT, OPERATOR);
    if (!parsed.has(KUBERNETES))
      return storeCheck.run(parsed, console);
    if (parsed.has(GlobalOptions.CONTEXT))
      throw CommandException
          .usage("--context selects a SPIKE cluster; with " + KUBERNETES + ", use " + KUBE_CONTEXT + ".");
    parsed.rejectTogether(KUBERNETES, "--addr", GlobalOptions.REQUEST_ID);
    int level = level(parsed);
    Format format = Format.of(parsed);
    List<String> flags = new ArrayList<>();
    parsed.values(KUBECONFIG).forEach(file -> flags.add("--kubeconfig=" + file));
    parsed.values(KUBE_CONTEXT).forEach(name -> flags.add("--context=" + name));
    Duration timeout = GlobalOptions.of(parsed, console).timeout();
    if (!timeout.isPositive())
      throw CommandException.usage("--timeout must be positive.");
    Kubectl kubectl = new Kubectl(console, flags, timeout);
    return CheckResult.report(console.out(), format,
        KubernetesChecks.run(kubectl, level, Set.copyOf(parsed.values(OPERATOR))));
  }

  private static int level(ParsedArguments parsed) throws CommandException {
    int level = parsed.number(LEVEL);
    if (level < 1 || level > MAX_LEVEL)
      throw CommandException.usage(LEVEL + " must be between 1 and " + MAX_LEVEL + ", not " + level + ".");
    return level;
  }

  private static final class StoreCheckCommand extends ClusterVerb {

    StoreCheckCommand() {
      super(/* write= */ false);
    }

    @Override
    protected Command declareCommand() {
      return Format.addTo(Command.named("check", "", """
          Run read-only checks of tenant isolation in the store or in Kubernetes.
          Level 1 applies to every shared cluster, level 2 to tenants that do not trust each other, and level 3
          to tenants that do not trust the operator. Exits with 10 if any check fails. Checking the store requires
          the superuser role. With --kubernetes, runs kubectl instead, and does not contact SPIKE or read Secrets.

          Example:
            spike tenancy check --kubernetes --kube-context prod""")
          .with(Flag.value("N", "highest level to check, 1 to 3", LEVEL).withDefault(2))
          .with(Flag.toggle("check the tenants' namespaces in a Kubernetes cluster instead of the store", KUBERNETES))
          .with(Flag.value("FILE", "the kubeconfig file (default: as for kubectl)", KUBECONFIG))
          .with(Flag.value("NAME", "the kubeconfig context (default: the current one)", KUBE_CONTEXT))
          .with(Flag.value("NAME", "a Kubernetes user or group that may have access to several tenants; repeatable",
              OPERATOR).repeatable()));
    }

    @Override
    protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
      int level = level(parsed);
      Format format = Format.of(parsed);
      String trustDomain = ClusterTrustDomain.of(parsed, console);
      return client -> CheckResult.report(console.out(), format, StoreChecks.run(client, console, trustDomain, level));
    }
  }
}
