package io.spike.cli.export;

import java.io.IOException;
import javax.net.ssl.SSLContext;

/** Reads the CA and client certificate files. Sinks call it for each new connection, so that renewed certificates need no restart. */
@FunctionalInterface
interface TlsSource {

  SSLContext load() throws IOException;
}
