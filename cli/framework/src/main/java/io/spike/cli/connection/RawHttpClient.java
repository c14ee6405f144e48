package io.spike.cli.connection;

import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.context.ActiveContext;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.ClientSettings;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for one node, for APIs that the Java client does not cover. The caller closes it.
 *
 * @param token to send with each request; empty with mutual TLS
 * @param identity null with a token
 */
public record RawHttpClient(HttpClient client, URI address, String token,
    @Nullable SvidSource identity) implements AutoCloseable {

  /** Connects with the same node and identity as other commands. */
  public static RawHttpClient open(Console console, ParsedArguments parsed) throws CommandException {
    List<String> addresses = parsed.values(GlobalOptions.ADDR);
    Duration timeout = GlobalOptions.of(parsed, console).timeout();
    ActiveContext active = ActiveContext.of(parsed, console);
    if (active.usesToken()) {
      TokenConnection connection = TokenConnection.of(active, addresses);
      String token = active.token(connection.addresses());
      return new RawHttpClient(client(connection.sslContext(), Tls.parametersForStrangers(), timeout),
          ClientSettings.parse(connection.addresses()).getFirst(), token, null);
    }
    ConnectionConfig config = ConnectionConfig.of(active.console(), addresses);
    try {
      SvidSource identity = config.svid().open(timeout, _ -> true);
      return new RawHttpClient(client(Tls.client(identity, config.roles()::isNexus), Tls.parameters(), timeout),
          config.addresses().getFirst(), "",
          identity);
    } catch (IdentityUnavailableException e) {
      throw ConnectionConfig.noIdentity(active.console(), e);
    }
  }

  private static HttpClient client(SSLContext tls, SSLParameters parameters, Duration timeout) {
    return HttpClient.newBuilder().sslContext(tls).sslParameters(parameters).connectTimeout(timeout).build();
  }

  @Override
  public void close() {
    client.close();
    if (identity != null)
      identity.close();
  }

  /** Omits the token. */
  @Override
  public String toString() {
    return "RawHttpClient[" + address + "]";
  }
}
