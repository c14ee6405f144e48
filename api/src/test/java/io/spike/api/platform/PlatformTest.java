package io.spike.api.platform;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
class PlatformTest {

  @Test
  void portablePlatformDescribesSameProcess() throws IOException {
    Platform linux = new LinuxPlatform();
    Platform portable = new PortablePlatform();

    assertThat(portable.userId()).isEqualTo(linux.userId());
    assertThat(portable.commandLine()).contains(linux.commandLine().split("\0", -1)[1]);
    assertThat(portable.bootId()).isPresent().isEqualTo(new PortablePlatform().bootId());
  }
}
