package io.spike.cli.export;

import java.io.IOException;
import javax.net.ssl.SSLContext;

/**
 * Reads the CA and client certificate files. The audit export's network sinks call it for each new connection, so that
 * renewed certificates need no restart.
 */
@FunctionalInterface
interface TlsSource {

  SSLContext load() throws IOException;
}
