package io.spike.identity.h2;

import static io.spike.identity.h2.ScriptedServer.Script.headers;
import static io.spike.identity.h2.ScriptedServer.Script.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.spike.identity.FakeAgent;
import io.spike.identity.WorkloadApi;
import io.spike.identity.WorkloadSvidSource;
import io.spike.identity.h2.ScriptedServer.Script;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the client against valid and invalid server behavior under RFC 9113. */
class GrpcCallTest {

  private static final Duration LIMIT = Duration.ofSeconds(5);

  @TempDir
  Path directory;

  private static Script script() {
    return new Script().settings();
  }

  private List<String> messages(byte[] script) throws IOException {
    try (ScriptedServer _ = new ScriptedServer(directory.resolve("s"), script);
        GrpcCall call = open()) {
      return all(call);
    }
  }

  private GrpcCall open() throws IOException {
    return GrpcCall.open(directory.resolve("s"), "/S/M", List.of("a", "b"), new byte[0], deadline());
  }

  private static long deadline() {
    return System.nanoTime() + LIMIT.toNanos();
  }

  private static List<String> all(GrpcCall call) throws IOException {
    List<String> messages = new ArrayList<>();
    for (byte[] next = call.next(deadline()); next != null; next = call.next(deadline())) {
      messages.add(new String(next, StandardCharsets.US_ASCII));
    }
    return messages;
  }

  @Test
  void messagesAreReassembledAtAnyFrameBoundary() throws Exception {
    byte[] both = concat(message("first"), message("second"));
    for (int cut = 0; cut <= both.length; cut++) {
      try (ScriptedServer _ = new ScriptedServer(directory.resolve("cut" + cut), script().responseHeaders()
          .frame(FrameChannel.DATA, 0, 1, Arrays.copyOf(both, cut))
          .frame(FrameChannel.DATA, 0, 1, Arrays.copyOfRange(both, cut, both.length))
          .trailers("grpc-status", "0").bytes());
          GrpcCall call = GrpcCall.open(directory.resolve("cut" + cut), "/S/M", List.of(), new byte[0], deadline())) {
        assertThat(all(call)).containsExactly("first", "second");
      }
    }
  }

  /** The SPIFFE Workload Endpoint specification forbids retrying this status. */
  @Test
  void invalidArgumentIsNotRetried() throws Exception {
    byte[] response = script().trailers(":status", "200", "content-type", "application/grpc", "grpc-status", "3",
        "grpc-message", "no such thing").bytes();
    Path socket = directory.resolve("agent");
    Duration enough = Duration.ofMinutes(1);
    try (FakeAgent agent = new FakeAgent(socket, response, 1)) {
      assertThatThrownBy(() -> WorkloadApi.fetch("unix://" + socket, enough, _ -> true))
          .hasMessage("the Workload API at " + socket + " returned no usable identity: InvalidArgument: no such thing");
      assertThat(agent.callers()).isEqualTo(1);
    }
    try (FakeAgent _ = new FakeAgent(socket, response, 1)) {
      assertThatThrownBy(() -> WorkloadSvidSource.open("unix://" + socket, enough, _ -> true))
          .hasMessage("the Workload API at " + socket + " returned no usable identity: InvalidArgument: no such thing");
    }
  }

  @Test
  void handlesPaddingPriorityContinuationPingAndUnknownFrames() throws Exception {
    byte[] block = headers(":status", "200", "content-type", "application/grpc+proto");
    byte[] paddedHeaders = concat(new byte[]{2, 0, 0, 0, 0, 7}, concat(Arrays.copyOf(block, 3), new byte[2]));
    byte[] paddedData = concat(concat(new byte[]{3}, message("padded")), new byte[3]);
    byte[] ping = {1, 2, 3, 4, 5, 6, 7, 8};
    byte[] script = new Script().frame(FrameChannel.SETTINGS, 0, 0, HexFormat.of().parseHex("000300000064"))
        .frame(FrameChannel.PING, 0, 0, ping).frame(2, 0, 1, new byte[5]).frame(0xfa, 0xff, 7, new byte[9])
        .frame(FrameChannel.SETTINGS, 1, 0).frame(FrameChannel.WINDOW_UPDATE, 0, 0, new byte[]{0, 0, 1, 0})
        .frame(FrameChannel.HEADERS, 0x8 | 0x20, 1, paddedHeaders)
        .frame(FrameChannel.CONTINUATION, 0, 1, Arrays.copyOfRange(block, 3, 5))
        .frame(FrameChannel.CONTINUATION, 0x4, 1, Arrays.copyOfRange(block, 5, block.length))
        .frame(FrameChannel.DATA, 0x8, 1, paddedData)
        .trailers("grpc-status", "0").bytes();
    try (ScriptedServer server = new ScriptedServer(directory.resolve("s"), script)) {
      try (GrpcCall call = open()) {
        assertThat(all(call)).containsExactly("padded");
      }
      String received = HexFormat.of().formatHex(server.received());
      assertThat(received).as("preface").startsWith(HexFormat.of().formatHex(
          "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII)))
          .as("settings acknowledged").contains("000000040100000000")
          .as("ping acknowledged").contains("0000080601000000000102030405060708")
          .as("connection window replenished, including padding").contains("00000408" + "00" + "00000000" + "0000000f")
          .as("stream window replenished").contains("00000408" + "00" + "00000001" + "0000000f");
    }
  }

  @Test
  void receivesMessageLargerThanWindow() throws Exception {
    byte[] large = message("x".repeat(1_000_000));
    Script script = script().responseHeaders();
    for (int at = 0; at < large.length; at += 16_384) {
      script.frame(FrameChannel.DATA, 0, 1, Arrays.copyOfRange(large, at, Math.min(large.length, at + 16_384)));
    }
    assertThat(messages(script.trailers("grpc-status", "0").bytes()).getFirst()).hasSize(1_000_000);
  }

  @Test
  void statusErrorHasNameAndDecodedMessage() {
    byte[] script = script().responseHeaders()
        .trailers("grpc-status", "7", "grpc-message", "no identity%20issued %E2%82%AC%0A%zz").bytes();
    assertThatThrownBy(() -> messages(script)).isInstanceOf(GrpcStatusException.class)
        .hasMessage("PermissionDenied: no identity issued € %zz")
        .extracting(e -> ((GrpcStatusException) e).status()).isEqualTo(GrpcStatusException.PERMISSION_DENIED);
  }

  @Test
  void decodesHuffmanCodedTrailersOnlyResponse() {
    // Go's form: everything in one block, names and values Huffman coded.
    byte[] block = HexFormat.of().parseHex("885f8b1d75d0620d263d4c4d6564" + "40889acac8b21234da8f" + "0137");
    assertThatThrownBy(() -> messages(script().frame(FrameChannel.HEADERS, 0x5, 1, block).bytes()))
        .isInstanceOf(GrpcStatusException.class).hasMessage("PermissionDenied");
  }

  static Stream<Arguments> broken() {
    byte[] ok = headers(":status", "200", "content-type", "application/grpc");
    return Stream.of(
        arguments("speaks HTTP/1", "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII),
            "the server does not support HTTP/2"),
        arguments("begins with a PING", new Script().frame(FrameChannel.PING, 0, 0, new byte[8]).bytes(),
            "the server does not support HTTP/2"),
        arguments("acknowledges first", new Script().frame(FrameChannel.SETTINGS, 1, 0).bytes(),
            "the server does not support HTTP/2"),
        arguments("a frame too large", script().frame(FrameChannel.DATA, 0, 1, new byte[16_385]).bytes(),
            "frame too large: 16385 bytes"),
        arguments("odd settings", script().frame(FrameChannel.SETTINGS, 0, 0, new byte[5]).bytes(),
            "SETTINGS frame has an invalid size"),
        arguments("settings on a stream", script().frame(FrameChannel.SETTINGS, 0, 1).bytes(),
            "received SETTINGS on a non-zero stream"),
        arguments("a short ping", script().frame(FrameChannel.PING, 0, 0, new byte[7]).bytes(),
            "a frame of type 6 has 7 bytes"),
        arguments("another stream", script().frame(FrameChannel.HEADERS, 4, 3, ok).bytes(),
            "received a frame on unexpected stream 3"),
        arguments("a push", script().frame(FrameChannel.PUSH_PROMISE, 4, 1, new byte[4]).bytes(),
            "received PUSH_PROMISE, but server push is disabled"),
        arguments("data before headers", script().frame(FrameChannel.DATA, 0, 1, message("x")).bytes(),
            "received DATA before HEADERS"),
        arguments("a stray continuation", script().frame(FrameChannel.CONTINUATION, 4, 1).bytes(),
            "unexpected CONTINUATION frame"),
        arguments("an interrupted block", script().frame(FrameChannel.HEADERS, 0, 1, ok).settings().bytes(),
            "a header block was interrupted by another frame"),
        arguments("too much padding", script().responseHeaders().frame(FrameChannel.DATA, 0x8, 1, (byte) 9, (byte) 0)
            .bytes(), "a frame's padding exceeds its length"),
        arguments("no status", script().frame(FrameChannel.HEADERS, 4, 1, headers("a", "b")).bytes(),
            "the response has no HTTP status"),
        arguments("not gRPC", script().frame(FrameChannel.HEADERS, 4, 1, headers(":status", "404", "content-type",
            "text/html")).bytes(), "expected a gRPC response, but got HTTP status 404 with content type text/html"),
        arguments("an end without status", script().responseHeaders().frame(FrameChannel.DATA, 1, 1).bytes(),
            "the call ended without a gRPC status"),
        arguments("an end within a message", script().responseHeaders().frame(FrameChannel.DATA, 0, 1, (byte) 0,
            (byte) 0).trailers("grpc-status", "0").bytes(), "the call ended in the middle of a message"),
        arguments("a compressed message", script().responseHeaders().frame(FrameChannel.DATA, 0, 1, (byte) 1, (byte) 0,
            (byte) 0, (byte) 0, (byte) 0).bytes(), "received a compressed message, but compression was not negotiated"),
        arguments("an enormous message", script().responseHeaders().frame(FrameChannel.DATA, 0, 1, (byte) 0, (byte) 1,
            (byte) 0, (byte) 0, (byte) 0).bytes(), "a message exceeds 4194304 bytes"),
        arguments("a reset", script().frame(FrameChannel.RST_STREAM, 0, 1, new byte[]{0, 0, 0, 7}).bytes(),
            "the server reset the call with HTTP/2 error 7"),
        arguments("a GOAWAY frame", script().frame(FrameChannel.GOAWAY, 0, 0, new byte[8]).bytes(),
            "the server sent GOAWAY"),
        arguments("a status that is no number", script().responseHeaders().trailers("grpc-status", "x").bytes(),
            "grpc-status is not a number"),
        arguments("endless headers", endlessHeaders(), "headers exceed 16384 bytes"));
  }

  private static byte[] endlessHeaders() {
    Script script = script().frame(FrameChannel.HEADERS, 0, 1, new byte[10_000]);
    return script.frame(FrameChannel.CONTINUATION, 0, 1, new byte[10_000]).bytes();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("broken")
  void protocolViolationHasSpecificMessage(String description, byte[] script, String expectedMessage) {
    assertThatThrownBy(() -> messages(script)).isInstanceOf(IOException.class).hasMessage(expectedMessage);
  }

  @Test
  void silentOrClosedCallDoesNotBlock() throws Exception {
    try (ScriptedServer _ = new ScriptedServer(directory.resolve("s"), script().bytes()); GrpcCall call = open()) {
      long soon = System.nanoTime() + Duration.ofMillis(200).toNanos();
      assertThatThrownBy(() -> call.next(soon)).isInstanceOf(SocketTimeoutException.class);
      call.close();
      assertThatThrownBy(() -> call.next(deadline())).isInstanceOf(IOException.class);
    }
  }

  @Test
  void closeFromAnotherThreadUnblocksRead() throws Exception {
    try (ScriptedServer _ = new ScriptedServer(directory.resolve("s"), script().bytes()); GrpcCall call = open()) {
      Thread waiting = Thread.ofPlatform().start(() -> assertThatThrownBy(() -> call.next(deadline()))
          .isInstanceOf(IOException.class));
      call.close();
      assertThat(waiting.join(LIMIT)).isTrue();
    }
  }

  @Test
  void randomCorruptionThrowsOnlyIoException() throws Exception {
    byte[] whole = script().responseHeaders().frame(FrameChannel.DATA, 0, 1, message("hello"))
        .trailers("grpc-status", "0").bytes();
    Random random = new Random(17);
    for (int i = 0; i < 300; i++) {
      byte[] damaged = whole.clone();
      damaged[random.nextInt(damaged.length)] ^= (byte) (1 << random.nextInt(8));
      Path socket = directory.resolve("d" + i);
      try (ScriptedServer _ = new ScriptedServer(socket, damaged);
          GrpcCall call = GrpcCall.open(socket, "/S/M", List.of(), new byte[0], deadline())) {
        long soon = System.nanoTime() + Duration.ofMillis(20).toNanos();
        for (byte[] next = call.next(soon); next != null; next = call.next(soon)) {
          assertThat(next.length).isLessThan(100);
        }
      } catch (IOException e) {
        assertThat(e.getMessage()).isNotBlank();
      }
    }
  }

  private static byte[] concat(byte[] first, byte[] second) {
    ByteArrayOutputStream both = new ByteArrayOutputStream();
    both.writeBytes(first);
    both.writeBytes(second);
    return both.toByteArray();
  }

  @Test
  void requestIsOneHeadersAndOneDataFrame() throws Exception {
    try (ScriptedServer server = new ScriptedServer(directory.resolve("s"),
        script().responseHeaders().trailers("grpc-status", "0").bytes())) {
      try (GrpcCall call = open()) {
        assertThat(all(call)).isEmpty();
      }
      ByteBuffer received = ByteBuffer.wrap(server.received());
      received.position(24 + 9 + 18);
      int length = received.getInt() >>> 8;
      assertThat(received.get()).isEqualTo((byte) 0x4);
      assertThat(received.getInt()).isEqualTo(1);
      byte[] block = new byte[length];
      received.get(block);
      assertThat(Hpack.decode(block)).containsExactly(":method", "POST", ":scheme", "http", ":path", "/S/M",
          ":authority", "localhost", "content-type", "application/grpc", "user-agent", "spike-java", "te", "trailers",
          "a", "b");
      byte[] data = new byte[14];
      received.get(data);
      assertThat(HexFormat.of().formatHex(data)).isEqualTo("000005" + "00" + "01" + "00000001" + "0000000000");
    }
  }
}
