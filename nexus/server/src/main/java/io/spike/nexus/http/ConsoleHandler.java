package io.spike.nexus.http;

import io.spike.console.ConsoleSite;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.http.MtlsRequest;
import java.nio.ByteBuffer;
import java.util.List;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Serves the web console's static files in front of the APIs. Only the files require the console's host name, because
 * API clients use others. A browser could send a client certificate for another site, so no API accepts a foreign
 * origin.
 */
public final class ConsoleHandler extends Handler.Wrapper {

  /** Set by proxies and browsers, but not by a workload that calls the API itself. */
  private static final List<String> RELAY_HEADERS = List.of("Forwarded", "X-Forwarded-For", "Via", "Sec-Fetch-Site");

  private final ConsoleSite site;

  private ConsoleHandler(ConsoleSite site, Handler apis) {
    super(apis);
    this.site = site;
  }

  /** Serves the site in front of the APIs; a null site means that the console is disabled. */
  public static Handler wrap(Handler apis, @Nullable ConsoleSite site) {
    return site == null ? apis : new ConsoleHandler(site, apis);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = String.valueOf(request.getHttpURI().getPath());
    ConsoleSite.Response consoleResponse = site.checkOrigin(request.getHeaders().get(HttpHeader.ORIGIN));
    if (consoleResponse == null) {
      consoleResponse = checkProxy(request, path);
    }
    if (consoleResponse == null && !ConsoleSite.serves(path)) {
      return super.handle(request, response, callback);
    }
    if (consoleResponse == null) {
      consoleResponse = site.checkHost(request.getHttpURI().getAuthority());
    }
    if (consoleResponse == null) {
      consoleResponse = site.serve(request.getMethod(), path);
    }
    response.setStatus(consoleResponse.status());
    consoleResponse.headers().forEach(response.getHeaders()::put);
    response.write(true, ByteBuffer.wrap(consoleResponse.body()), callback);
    return true;
  }

  /**
   * A proxy that presents an SVID would lend its identity to everyone who reaches it. Not every proxy reveals itself, so
   * the console's files are refused too: such a setup then fails on first use.
   */
  private ConsoleSite.@Nullable Response checkProxy(Request request, String path) {
    if (site.checkHost(request.getHttpURI().getAuthority()) != null
        || !(ConsoleSite.serves(path) || RELAY_HEADERS.stream().anyMatch(request.getHeaders()::contains))) {
      return null;
    }
    try {
      return ConsoleSite.Response.text(403, "This request arrived with the SVID of " + MtlsRequest.peer(request)
          + ", so anyone who can reach the console could act as that identity. Configure the proxy to connect without"
          + " a client certificate.");
    } catch (PeerRefusedException _) {
      return null;
    }
  }
}
