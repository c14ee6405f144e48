package io.spike.chaos.fault;

import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Monitor;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.history.Recorder;
import java.nio.file.Path;

/**
 * The cluster under test and the tools that a fault uses to observe and control it.
 *
 * @param launcher the {@code spike} script of the build under test, which is also the target of an upgrade
 */
public record Environment(Cluster cluster, Monitor monitor, Operator operator, Recorder recorder, Path launcher) {}
