package io.spike.cli.command;

import io.spike.api.ErrorCause;
import io.spike.api.Reason;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.CallOptions;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;

/** The base class of CLI commands that call the cluster. All input is validated before it connects. */
public abstract class ClusterVerb implements Verb {

  private final boolean write;

  /** @param write whether the command changes state */
  protected ClusterVerb(boolean write) {
    this.write = write;
  }

  /** The part of a command that needs a client. */
  @FunctionalInterface
  public interface Call {

    /** Returns an {@link ExitCode}; client exceptions are reported automatically. */
    int run(SpikeClient client) throws CommandException;
  }

  /** For flags with which a command needs neither a cluster nor an identity. */
  @FunctionalInterface
  public interface OfflineCall extends Call {

    int runOffline() throws CommandException;

    @Override
    default int run(SpikeClient client) throws CommandException {
      return runOffline();
    }
  }

  /** Declares the help and the flags other than {@link GlobalOptions}. */
  protected abstract Command declareCommand();

  /** Reads and validates the command line and, if needed, standard input. */
  protected abstract Call prepareCall(ParsedArguments parsed, Console console) throws CommandException;

  /** Adjusts the common call options for this command. */
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return common;
  }

  /** Whether the command may outlive its SVID, for example by running until interrupted. */
  protected boolean isLongRunning(ParsedArguments parsed) {
    return false;
  }

  @Override
  public final Command command() {
    return GlobalOptions.addTo(declareCommand());
  }

  @Override
  public final int run(ParsedArguments parsed, Console console) throws CommandException {
    GlobalOptions options = GlobalOptions.of(parsed, console);
    CallOptions callOptions = options(parsed, withReplayAsOf(options.callOptions(), console));
    Call call = prepareCall(parsed, console);
    if (call instanceof OfflineCall offline)
      return offline.runOffline();
    Connector connector = console.connector();
    try (SpikeClient client = isLongRunning(parsed)
        ? connector.connectLongRunning(console, options)
        : connector.connect(console, options)) {
      return call.run(client.with(callOptions));
    } catch (SpikeException e) {
      if (e.errorCause() == ErrorCause.ALREADY_UNSEALED)
        ResultCode.ALREADY_UNSEALED.record(console);
      if (e.kind() == SpikeException.Kind.UNAVAILABLE
          || (e.kind() == SpikeException.Kind.NOT_READY && e.reason() != Reason.FROZEN
              && e.reason() != Reason.SHARDS_NOT_EXPORTED))
        ResultCode.NEXUS_UNAVAILABLE.record(console);
      throw toError(e);
    }
  }

  /** A command can add its own advice. */
  protected CommandException toError(SpikeException e) {
    return CallErrors.of(e, write);
  }

  private CallOptions withReplayAsOf(CallOptions options, Console console) throws CommandException {
    String asOf = console.variable(ReadArguments.AS_OF_VARIABLE);
    if (write && !asOf.isEmpty())
      throw CommandException.usage(
          "writes are not allowed while replaying the state as of " + asOf + "; exit 'spike audit replay' first.");
    return ReadArguments.withReplayAsOf(options, console);
  }
}
