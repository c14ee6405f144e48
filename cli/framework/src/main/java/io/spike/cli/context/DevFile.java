package io.spike.cli.context;

import io.spike.api.platform.Platform;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * {@code dev.json}: the endpoints of a running development cluster. It exists from when the cluster is ready until
 * {@code spike dev} exits; {@link #isLive} detects one left by kill -9. Contains no secrets.
 *
 * @param socket the Workload API endpoint, {@code unix:///absolute/path}
 * @param addresses base URLs of all Nexus nodes, ordered by name
 * @param trustRoot the trust domain of every identity
 * @param bundle the PEM file with the CA certificates
 * @param control the control socket of {@code spike dev}
 * @param vault the base URL for Vault clients without a certificate; empty if there is none
 */
public record DevFile(long pid, String socket, List<String> addresses, String trustRoot, Path bundle, Path control,
    String vault) {

  public static final String NAME = "dev.json";
  /** The default data directory. */
  public static final String DEFAULT_DIRECTORY = ".spike";

  private static final int ROOT_UID = 0;
  private static final JsonFactory JSON = new JsonFactory();

  public DevFile {
    addresses = List.copyOf(addresses);
  }

  /** The running cluster of {@code .spike} in {@code directory} or the nearest parent that has one; as {@link #findRunning}. */
  public static Optional<DevFile> find(Path directory) throws IOException {
    for (Path ancestor = directory.toAbsolutePath(); ancestor != null; ancestor = ancestor.getParent()) {
      Optional<DevFile> found = findRunning(ancestor.resolve(DEFAULT_DIRECTORY));
      if (found.isPresent())
        return found;
    }
    return Optional.empty();
  }

  /**
   * The cluster running in a data directory, if any.
   *
   * @throws IOException if it belongs to another user, who would receive the caller's secrets
   */
  public static Optional<DevFile> findRunning(Path dataDirectory) throws IOException {
    return Files.exists(dataDirectory.resolve(NAME))
        ? findRunning(dataDirectory, Platform.CURRENT.userId())
        : Optional.empty();
  }

  /** As {@link #findRunning(Path)}, for this UID. */
  public static Optional<DevFile> findRunning(Path dataDirectory, int callerUid) throws IOException {
    Path file = dataDirectory.resolve(NAME);
    if (!Files.isRegularFile(file))
      return Optional.empty();
    DevFile found = read(file);
    if (!found.isLive())
      return Optional.empty();
    // The directory's owner could replace the file at any time.
    requireTrustedOwner(dataDirectory, callerUid);
    requireTrustedOwner(file, callerUid);
    return Optional.of(found);
  }

  private static void requireTrustedOwner(Path file, int callerUid) throws IOException {
    int owner = (int) Files.getAttribute(file, "unix:uid", LinkOption.NOFOLLOW_LINKS);
    if (owner != callerUid && owner != ROOT_UID)
      throw new IOException(file + " belongs to " + Files.getOwner(file, LinkOption.NOFOLLOW_LINKS)
          + ", and only its owner can use a development cluster; change to another directory, or set "
          + "SPIFFE_ENDPOINT_SOCKET");
  }

  /** Reads a file; throws {@link IOException} if it was not written by {@code spike dev}. */
  public static DevFile read(Path file) throws IOException {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), Files.readString(file))) {
      return read(in);
    } catch (JacksonException | IllegalStateException e) {
      throw new IOException(file + " is not a valid " + NAME + " of a development cluster: " + e.getMessage(), e);
    }
  }

  /** Whether the {@code spike dev} that wrote this file is still listening on its control socket. */
  public boolean isLive() {
    try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(control))) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Replaces the file atomically. */
  public void write(Path file) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".new");
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), Files.newOutputStream(temporary))) {
      out.writeStartObject();
      out.writeNumberProperty("pid", pid);
      out.writeStringProperty("socket", socket);
      out.writeArrayPropertyStart("addresses");
      addresses.forEach(out::writeString);
      out.writeEndArray();
      out.writeStringProperty("trustRoot", trustRoot);
      out.writeStringProperty("bundle", bundle.toString());
      out.writeStringProperty("control", control.toString());
      out.writeStringProperty("vault", vault);
      out.writeEndObject();
    }
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static DevFile read(JsonParser in) {
    long pid = 0;
    List<String> addresses = new ArrayList<>();
    String socket = null;
    String trustRoot = null;
    String bundle = null;
    String control = null;
    String vault = "";
    if (in.nextToken() != JsonToken.START_OBJECT)
      throw new IllegalStateException("expected a JSON object");
    for (String field; (field = in.nextName()) != null;) {
      in.nextToken();
      switch (field) {
        case "pid" -> pid = in.getLongValue();
        case "socket" -> socket = in.getString();
        case "addresses" -> {
          while (in.nextToken() != JsonToken.END_ARRAY) {
            addresses.add(in.getString());
          }
        }
        case "trustRoot" -> trustRoot = in.getString();
        case "bundle" -> bundle = in.getString();
        case "control" -> control = in.getString();
        case "vault" -> vault = in.getString();
        default -> in.skipChildren();
      }
    }
    return new DevFile(pid, required("socket", socket), addresses, required("trustRoot", trustRoot),
        Path.of(required("bundle", bundle)), Path.of(required("control", control)), vault);
  }

  private static String required(String field, @Nullable String value) {
    if (value == null)
      throw new IllegalStateException("missing field '" + field + "'");
    return value;
  }
}
