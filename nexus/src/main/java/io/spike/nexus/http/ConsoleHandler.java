package io.spike.nexus.http;

import io.spike.console.ConsoleSite;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Serves the console's files in front of the APIs. Only the files require the console's host name, because API clients
 * use others. A browser could send a client certificate for another site, so no API accepts a foreign origin.
 */
public final class ConsoleHandler extends Handler.Wrapper {

  private final ConsoleSite site;

  private ConsoleHandler(ConsoleSite site, Handler apis) {
    super(apis);
    this.site = site;
  }

  /** Serves the site in front of the APIs; a null site means that the console is disabled. */
  public static Handler before(Router apis, @Nullable ConsoleSite site) {
    return site == null ? apis : new ConsoleHandler(site, apis);
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) throws Exception {
    String path = String.valueOf(request.getHttpURI().getPath());
    ConsoleSite.Response own = site.checkOrigin(request.getHeaders().get(HttpHeader.ORIGIN));
    if (own == null && !ConsoleSite.serves(path)) {
      return super.handle(request, response, callback);
    }
    if (own == null) {
      own = site.checkHost(request.getHttpURI().getAuthority());
    }
    if (own == null) {
      own = site.serve(request.getMethod(), path);
    }
    response.setStatus(own.status());
    own.headers().forEach(response.getHeaders()::put);
    response.write(true, ByteBuffer.wrap(own.body()), callback);
    return true;
  }
}
