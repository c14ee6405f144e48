package io.spike.chaos.cluster;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.Capability;
import com.github.dockerjava.api.model.Network.Ipam;
import com.github.dockerjava.api.model.Volume;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network.NetworkImpl;
import org.testcontainers.containers.output.OutputFrame;
import org.testcontainers.containers.startupcheck.StartupCheckStrategy;

/**
 * Runs each server in a container of the shipped image, with Testcontainers and a Docker engine of its own. Every start
 * creates a new container, and a killed server's address disappears, as with a pod.
 */
public final class DockerBackend implements Backend {

  /** Keeps Testcontainers from pulling its helper images. */
  public static final Map<String, String> ENVIRONMENT = Map.of("DOCKER_HOST", "unix:///run/docker.sock",
      "TESTCONTAINERS_RYUK_DISABLED", "true", "TESTCONTAINERS_CHECKS_DISABLE", "true",
      "TESTCONTAINERS_HOST_OVERRIDE", "127.0.0.1");
  /** The name that scripts/release/image.sh gives the image. */
  private static final String IMAGE = "localhost/spike:test";

  private final NetworkImpl network;

  /** @param image the archive that scripts/release/image.sh saved */
  public DockerBackend(Path image, Path log) throws IOException, InterruptedException {
    Path config = Files.writeString(Path.of("/run/docker.json"), "{}");
    // The engine ends with the sandbox, after Testcontainers' shutdown hook has used it.
    new ProcessBuilder("dockerd", "--config-file=" + config, "--data-root=/run/docker-data", "--bridge=none",
        "--iptables=false", "--ip6tables=false", "--ip-forward=false", "--ip-masq=false").redirectErrorStream(true)
        .redirectOutput(log.toFile()).start();
    Await.until("the Docker engine has started; see " + log,
        () -> Files.readString(log).contains("API listen on"));
    try (InputStream archive = Files.newInputStream(image)) {
      DockerClientFactory.instance().client().loadImageCmd(archive).exec();
    }
    network = org.testcontainers.containers.Network.builder().createNetworkCmdModifier(create -> create
        .withInternal(true).withOptions(Map.of("com.docker.network.bridge.name", Network.BRIDGE))
        .withIpam(new Ipam().withConfig(new Ipam.Config().withSubnet(Network.SUBNET).withGateway(Network.GATEWAY))))
        .build();
  }

  @Override
  public Instance start(Launch launch) {
    String directory = launch.directory().toString();
    GenericContainer<?> container = new GenericContainer<>(IMAGE);
    container.withCommand(launch.role()).withEnv(launch.environment()).withNetwork(network)
        .withStartupCheckStrategy(new NoStartupCheck()).withLogConsumer(frame -> append(launch.log(), frame))
        // The restrictions that the header of deploy/Dockerfile recommends.
        .withCreateContainerCmdModifier(create -> Objects
            .requireNonNull(create.withHostName(launch.name()).withIpv4Address(launch.address()).getHostConfig())
            .withBinds(new Bind(directory, new Volume(directory))).withReadonlyRootfs(true)
            .withCapDrop(Capability.ALL).withSecurityOpts(List.of("no-new-privileges")))
        .start();
    long pid = Objects.requireNonNull(container.getContainerInfo().getState().getPidLong());
    return new Instance() {
      @Override
      public long pid() {
        return pid;
      }

      @Override
      public long logReaderPid() {
        // The container's shim.
        return ProcessHandle.of(pid).flatMap(ProcessHandle::parent).orElseThrow().pid();
      }

      @Override
      public int awaitExit() {
        return container.getDockerClient().waitContainerCmd(container.getContainerId()).start().awaitStatusCode();
      }

      @Override
      public void remove() {
        container.stop();
      }
    };
  }

  private static void append(Path log, OutputFrame frame) {
    try {
      Files.writeString(log, frame.getUtf8String(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A server may exit at once, for example on a damaged disk; the cluster then restarts it. */
  private static final class NoStartupCheck extends StartupCheckStrategy {
    @Override
    public StartupStatus checkStartupState(DockerClient client, String container) {
      return StartupStatus.SUCCESSFUL;
    }
  }
}
