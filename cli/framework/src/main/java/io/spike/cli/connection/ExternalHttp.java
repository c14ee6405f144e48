package io.spike.cli.connection;

import io.spike.api.platform.HttpsProxy;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;

/** HTTP clients for servers outside the cluster, which may be behind a proxy. */
public final class ExternalHttp {

  private ExternalHttp() {}

  public static HttpClient.Builder clientFor(URI target, Console console) throws CommandException {
    try {
      return HttpsProxy.clientFor(target, console.environment());
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }
}
