package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.Crypto;
import io.spike.store.proto.LoginLinkList;
import java.util.HexFormat;
import java.util.List;

/**
 * The metadata records that link an issuer's accounts (their {@code sub}) with the subjects that they have used, in both
 * directions.
 *
 * @param issuer the issuer's name
 * @param provider its {@code iss}, within which a {@code sub} is unique
 */
public record LoginLinks(String issuer, String provider, String subjectClaim) {

  public String accountKey(String account) {
    return key(account);
  }

  public String subjectKey(String subject) {
    return key(foldCase(subject));
  }

  /** The same for all subjects that {@link String#equalsIgnoreCase} takes for equal. */
  static String foldCase(String subject) {
    StringBuilder folded = new StringBuilder(subject.length());
    subject.codePoints().forEach(c -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
    return folded.toString();
  }

  private String key(String name) {
    return HexFormat.of()
        .formatHex(Crypto.sha256(String.join("\n", issuer, provider, subjectClaim, name).getBytes(UTF_8)));
  }

  public static byte[] encode(List<String> names) {
    return LoginLinkList.newBuilder().addAllNames(names).build().toByteArray();
  }

  public static List<String> decode(byte[] content) {
    try {
      return List.copyOf(LoginLinkList.parseFrom(content).getNamesList());
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("a list of login links is malformed", e);
    }
  }
}
