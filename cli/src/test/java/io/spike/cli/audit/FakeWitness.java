package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.spike.store.crypto.Crypto;
import io.spike.store.merkle.Proofs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;

/** A C2SP tlog-witness for one log, on loopback. It does not verify the log's signature. */
public final class FakeWitness implements AutoCloseable {

  private static final String NAME = "witness.example.org/w1";
  /** The timestamp of every cosignature. */
  public static final long TIME = 1_800_000_000;
  private static final int RAW = 32;

  private final HttpServer server;
  private final KeyPair keys;
  private long size;
  private byte[] root = {};

  public FakeWitness() throws IOException, GeneralSecurityException {
    this(HttpServer.create());
  }

  /** Serves TLS, as {@code localhost}. */
  public FakeWitness(SSLContext tls) throws IOException, GeneralSecurityException {
    this(https(tls));
  }

  private static HttpsServer https(SSLContext tls) throws IOException {
    HttpsServer server = HttpsServer.create();
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    return server;
  }

  private FakeWitness(HttpServer server) throws IOException, GeneralSecurityException {
    this.server = server;
    keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/log/add-checkpoint", this::handle);
    server.start();
  }

  /** The value for {@code --witness}. */
  public String url() {
    return (server instanceof HttpsServer ? "https://localhost:" : "http://127.0.0.1:") + server.getAddress().getPort()
        + "/log";
  }

  private byte[] typed() {
    byte[] spki = keys.getPublic().getEncoded();
    return ByteBuffer.allocate(1 + RAW).put((byte) 4).put(spki, spki.length - RAW, RAW).array();
  }

  private byte[] hash() {
    byte[] name = (NAME + "\n").getBytes(UTF_8);
    byte[] named = ByteBuffer.allocate(name.length + 1 + RAW).put(name).put(typed()).array();
    return Arrays.copyOf(Crypto.sha256(named), 4);
  }

  /** The value for {@code --witness-key}. */
  public String key() {
    return NAME + "+" + HexFormat.of().formatHex(hash()) + "+" + Base64.getEncoder().encodeToString(typed());
  }

  private void handle(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    int end = request.indexOf("\n\n");
    List<String> lines = request.substring(0, end).lines().toList();
    String note = request.substring(end + 2);
    String text = note.substring(0, note.indexOf("\n\n") + 1);
    long old = Long.parseLong(lines.getFirst().replace("old ", ""));
    long newer = Long.parseLong(text.split("\n")[1]);
    byte[] newRoot = Base64.getDecoder().decode(text.split("\n")[2]);
    List<byte[]> proof = lines.stream().skip(1).map(Base64.getDecoder()::decode).toList();
    if (old > newer) {
      reply(exchange, 400, "");
    } else if (old != size) {
      reply(exchange, 409, size + "\n");
    } else if (old > 0 && !Proofs.verifyConsistency(root, old, newRoot, newer, proof)) {
      reply(exchange, old == newer ? 409 : 422, old == newer ? size + "\n" : "");
    } else {
      size = newer;
      root = newRoot;
      reply(exchange, 200, "\u2014 another.example.org/x " + "A".repeat(96) + "\n" + line(text));
    }
  }

  private String line(String text) {
    try {
      Signature signer = Signature.getInstance("Ed25519");
      signer.initSign(keys.getPrivate());
      signer.update(("cosignature/v1\ntime " + TIME + "\n" + text).getBytes(UTF_8));
      byte[] signed = ByteBuffer.allocate(4 + 8 + 64).put(hash()).putLong(TIME).put(signer.sign()).array();
      return "\u2014 " + NAME + " " + Base64.getEncoder().encodeToString(signed) + "\n";
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void reply(HttpExchange exchange, int status, String body) throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
    exchange.getResponseBody().write(bytes);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
