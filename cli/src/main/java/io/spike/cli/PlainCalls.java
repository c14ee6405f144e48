package io.spike.cli;

import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.cli.line.Parsed;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;

/** An mTLS HTTP client for one node, for APIs that the Java client does not cover. The caller closes it. */
public record PlainCalls(HttpClient client, URI address, SvidSource identity) implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Connects with the same node and identity as other commands. */
  public static PlainCalls open(Console console, Parsed parsed) throws CommandException {
    ConnectionConfig around = ConnectionConfig.of(console, parsed.values(GlobalOptions.ADDR));
    try {
      SvidSource identity = around.svid().open(TIMEOUT, _ -> true);
      HttpClient client = HttpClient.newBuilder().sslContext(Tls.client(identity, around.roles()::isNexus))
          .sslParameters(Tls.parameters()).connectTimeout(TIMEOUT).build();
      return new PlainCalls(client, around.addresses().getFirst(), identity);
    } catch (IdentityUnavailableException e) {
      throw new CommandException(ExitCode.UNAVAILABLE, e.getMessage() + ".");
    }
  }

  @Override
  public void close() {
    client.close();
    identity.close();
  }
}
