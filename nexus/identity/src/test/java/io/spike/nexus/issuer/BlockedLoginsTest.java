package io.spike.nexus.issuer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Issuer;
import io.spike.api.LoginBlock;
import io.spike.nexus.call.Failure;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockedLoginsTest {

  private static final LoginBlock ALICE = new LoginBlock("alice", null);
  private static final LoginBlock UNBLOCKED_BOB = new LoginBlock("bob", Instant.EPOCH);

  @Test
  void blockIgnoresCaseAndEndsWhenLifted() {
    BlockedLogins blocks = new BlockedLogins(List.of(ALICE, UNBLOCKED_BOB));
    assertThat(Stream.of("Alice", "bob", "carol").filter(blocks::isBlocked)).containsExactly("Alice");
  }

  @Test
  void updateKeepsStoredBlocks() throws Failure {
    LoginBlock carol = new LoginBlock("carol", null);
    assertThat(BlockedLogins.keepStored(issuer(carol), issuer(ALICE, UNBLOCKED_BOB)).blocks())
        .containsExactly(ALICE, UNBLOCKED_BOB, carol);
    assertThat(BlockedLogins.keepStored(issuer(ALICE), issuer(ALICE)).blocks()).containsExactly(ALICE);
    assertThat(BlockedLogins.keepStored(issuer(ALICE), null).blocks()).containsExactly(ALICE);
  }

  @Test
  void updateCannotRepeatLiftedBlock() {
    assertThatThrownBy(() -> BlockedLogins.keepStored(issuer(new LoginBlock("bob", null)), issuer(UNBLOCKED_BOB)))
        .hasMessageContaining("has since been unblocked");
  }

  @Test
  void subjectClaimCannotChangeDuringBlock() throws Failure {
    Issuer byEmail = Issuer.builder("sso").subjectClaim("email").build();
    assertThatThrownBy(() -> BlockedLogins.keepStored(byEmail, issuer(ALICE)))
        .hasMessageContaining("another subject claim");
    assertThat(BlockedLogins.keepStored(byEmail, issuer(UNBLOCKED_BOB)).subjectClaim()).isEqualTo("email");
  }

  @Test
  void invalidSubjectIsRejected() {
    assertThatThrownBy(() -> BlockedLogins.with(issuer(), List.of(new LoginBlock("a\nb", null))))
        .hasMessageContaining("a blocked subject must be");
  }

  @Test
  void blocksAreLimitedTo750KiB() throws Failure {
    // Each counts as 256 bytes.
    List<LoginBlock> blocks = IntStream.rangeClosed(1000, 4000).mapToObj(i -> new LoginBlock(i + "x".repeat(188), null))
        .toList();
    assertThat(BlockedLogins.with(issuer(), blocks.subList(0, 3000)).blocks()).hasSize(3000);
    assertThatThrownBy(() -> BlockedLogins.with(issuer(), blocks)).hasMessageContaining("bytes of blocks");
  }

  private static Issuer issuer(LoginBlock... blocks) {
    return Issuer.builder("sso").blocks(List.of(blocks)).build();
  }
}
