package io.spike.chaos.cluster;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Runs each server as a process in its own network namespace. A killed server's address keeps refusing connections. */
public final class NamespaceBackend implements Backend {

  private final AtomicInteger startCount = new AtomicInteger();

  public NamespaceBackend() throws IOException, InterruptedException {
    // Without a fixed MAC address, a bridge takes the lowest of its ports', which changes as servers restart.
    Shell.runLine("ip link add " + Network.BRIDGE + " address " + mac(Network.GATEWAY) + " up type bridge");
    Shell.runLine("ip address add " + Network.GATEWAY + "/24 dev " + Network.BRIDGE);
  }

  @Override
  public Instance start(Launch launch) throws IOException, InterruptedException {
    String name = "host" + startCount.incrementAndGet();
    // Unlike 'ip netns exec', nsenter creates no mount namespace, which would keep the other servers' disks mounted.
    String namespaceFlag = "--net=/run/netns/" + name;
    Shell.runLine("ip netns add " + name);
    Shell.runLine("ip link add %s up master %s type veth peer name eth0 address %s netns %s".formatted(name,
        Network.BRIDGE, mac(launch.address()), name));
    Shell.run("nsenter", namespaceFlag, "sh", "-ec",
        "ip link set lo up; ip address add " + launch.address() + "/24 dev eth0; ip link set eth0 up");
    ProcessBuilder command = new ProcessBuilder(
        Shell.toArguments("nsenter", namespaceFlag, launch.launcher(), launch.role()))
        .redirectErrorStream(true);
    command.environment().putAll(launch.environment());
    List<Process> pipeline = ProcessBuilder.startPipeline(
        List.of(command, new ProcessBuilder("cat").redirectOutput(Redirect.appendTo(launch.log().toFile()))));
    Process process = pipeline.getFirst();
    Process logReader = pipeline.getLast();
    return new Instance() {
      @Override
      public long pid() {
        return process.pid();
      }

      @Override
      public long logReaderPid() {
        return logReader.pid();
      }

      @Override
      public int awaitExit() throws InterruptedException {
        logReader.waitFor();
        return process.waitFor();
      }

      @Override
      public void remove() throws IOException, InterruptedException {
        Shell.runLine("ip link delete " + name);
        Shell.runLine("ip netns delete " + name);
      }
    };
  }

  /** A restarted server keeps its MAC address, so that its peers' ARP caches stay valid. */
  private static String mac(String address) {
    return "02:00:00:00:00:%02x".formatted(Integer.parseInt(address.substring(address.lastIndexOf('.') + 1)));
  }
}
