package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class ChildProcessMainTest {

  /** The main class that {@link ChildMain} runs. */
  static final class IdleMain {

    private IdleMain() {}

    public static void main(String[] arguments) throws InterruptedException {
      System.out.println("runs");
      new CountDownLatch(1).await();
    }
  }

  @Test
  void childIgnoresSignalsAndExitsWithParent() throws Exception {
    Process child = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
        System.getProperty("java.class.path"), ChildMain.class.getName(), IdleMain.class.getName()).start();
    try (BufferedReader out = child.inputReader()) {
      assertThat(out.readLine()).isEqualTo("runs");
      for (String signal : new String[]{"-INT", "-HUP"}) {
        assertThat(new ProcessBuilder("kill", signal, Long.toString(child.pid())).start().waitFor()).isZero();
      }
      child.getOutputStream().close();
      assertThat(child.waitFor()).isEqualTo(ChildMain.EXIT_ORPHANED);
    } finally {
      child.destroyForcibly();
    }
  }
}
