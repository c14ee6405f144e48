package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.spike.api.Reason;
import io.spike.store.EventStore;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailuresTest {

  @Test
  void closedStoreMapsToRetryableFailure(@TempDir Path directory) throws IOException {
    EventStore store = EventStore.open(directory);
    store.close();

    Throwable thrown = catchThrowable(() -> store.log().purgedSequenceByNode());

    assertThat(Failures.of(thrown).reason()).isEqualTo(Reason.TIMEOUT);
  }

  @Test
  void wipedKeyMapsToRetryableFailure() {
    SecretBytes key = SecretBytes.copyOf(new byte[32]);
    key.close();

    assertThat(Failures.of(catchThrowable(key::copy)).reason()).isEqualTo(Reason.SEALED);
  }
}
