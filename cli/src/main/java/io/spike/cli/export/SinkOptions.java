package io.spike.cli.export;

import io.spike.api.platform.Platform;
import io.spike.cli.command.Console;
import io.spike.cli.io.ShardFileGuard;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Makes the audit export's destination (file, syslog or HTTP sink) that the command line describes, after checking its
 * flags and files.
 */
record SinkOptions(ParsedArguments parsed, Console console) {

  private static final String CA = "--ca-file";
  private static final String CERT = "--cert";
  private static final String KEY = "--key";
  private static final String HEADERS = "--header-file";
  private static final String ROTATE = "--rotate";
  private static final String KEEP = "--keep";
  private static final long MEGABYTE = 1 << 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  static Command addTo(Command command) {
    return command
        .with(
            Flag.value("FILE", "CA certificates (PEM) to verify the server (default: the system trust store)", CA))
        .with(Flag.value("FILE", "client certificate (PEM) for mutual TLS", CERT))
        .with(Flag.value("FILE",
            "private key (PEM) of the client certificate (default: read from the certificate file)", KEY))
        .with(Flag.value("FILE", "HTTP headers to send, one 'Name: value' per line", HEADERS))
        .with(Flag.value("MB", "rotate the output file at this size", ROTATE).withDefault(100))
        .with(Flag.value("N", "number of rotated files to keep", KEEP).withDefault(10));
  }

  Sink createSink(String name) throws CommandException {
    int maxMegabytes = parsed.number(ROTATE);
    int maxRotatedFiles = parsed.number(KEEP);
    if (maxMegabytes < 1 || maxRotatedFiles < 0)
      throw CommandException.usage(maxMegabytes < 1 ? ROTATE + " must be 1 or more." : KEEP + " must not be negative.");
    if (!name.contains("://")) {
      rejectFlags("a file", CERT, KEY, HEADERS);
      return new FileSink(outputFile(name), maxMegabytes * MEGABYTE, maxRotatedFiles);
    }
    URI uri = url(name);
    return switch (String.valueOf(uri.getScheme())) {
      case "syslog+tls" -> {
        rejectFlags("syslog", HEADERS);
        yield new SyslogSink(uri, tls(), new SyslogMessages(hostname()), TIMEOUT);
      }
      case "https" -> new HttpSink(uri, tls(), headers(), TIMEOUT);
      case "http" -> {
        rejectFlags("plain HTTP", CERT, KEY);
        if (parsed.has(HEADERS) && !isLoopback(uri))
          throw CommandException.usage(HEADERS + " would send credentials unencrypted: use https://.");
        yield new HttpSink(uri, null, headers(), TIMEOUT);
      }
      default ->
        throw CommandException.usage("unsupported sink " + name + "; use a file name, syslog+tls://... or https://...");
    };
  }

  private Path outputFile(String name) throws CommandException {
    Path file = console.directory().resolve(name);
    try {
      ShardFileGuard.requireNoShard(file);
    } catch (IOException e) {
      throw CommandException.usage("the file '" + name + "' cannot be written: " + e.getMessage() + ".");
    }
    return file;
  }

  private static URI url(String name) throws CommandException {
    if (name.matches("[^/]*//[^/]*@.*"))
      throw CommandException.usage("credentials in the URL are not supported; use " + HEADERS + " or " + CERT + ".");
    URI uri;
    try {
      uri = URI.create(name);
    } catch (IllegalArgumentException _) {
      throw CommandException.usage("'" + name + "' is not a URL.");
    }
    if (uri.getHost() == null || uri.getPort() > 65_535)
      throw CommandException.usage("'" + name + "' has no valid host and port.");
    return uri;
  }

  private void rejectFlags(String sink, String... flags) throws CommandException {
    for (String flag : flags) {
      if (parsed.has(flag))
        throw CommandException.usage(flag + " does not apply to " + sink + ".");
    }
  }

  private TlsSource tls() throws CommandException {
    Path ca = file(CA);
    Path chain = file(CERT);
    Path key = file(KEY);
    if (chain == null && key != null)
      throw CommandException.usage(KEY + " requires " + CERT + ".");
    TlsSource tls = () -> ExternalTls.context(ca,
        chain == null ? null : new ExternalTls.ClientCertificate(chain, key == null ? chain : key),
        console.environment());
    try {
      tls.load();
      return tls;
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private @Nullable HeaderFile headers() throws CommandException {
    Path file = file(HEADERS);
    if (file == null)
      return null;
    try {
      HeaderFile headers = new HeaderFile(file);
      headers.addTo(HttpRequest.newBuilder());
      return headers;
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }

  private @Nullable Path file(String flag) {
    return parsed.has(flag) ? console.directory().resolve(parsed.value(flag, "")) : null;
  }

  private static boolean isLoopback(URI uri) {
    try {
      return InetAddress.getByName(uri.getHost()).isLoopbackAddress();
    } catch (UnknownHostException _) {
      return false;
    }
  }

  /** Shells set {@code HOSTNAME} without exporting it. */
  private String hostname() {
    try {
      String exported = console.variable("HOSTNAME");
      return exported.isEmpty() ? Platform.CURRENT.hostName() : exported;
    } catch (IOException _) {
      return "";
    }
  }
}
