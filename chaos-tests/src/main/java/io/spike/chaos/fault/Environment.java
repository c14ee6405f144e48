package io.spike.chaos.fault;

import io.spike.chaos.cluster.Cluster;
import io.spike.chaos.cluster.Monitor;
import io.spike.chaos.cluster.Operator;
import io.spike.chaos.history.Recorder;
import java.nio.file.Path;

/**
 * What faults act on.
 *
 * @param launcher the {@code spike} script of the build under test, which is also the target of an upgrade
 */
public record Environment(Cluster cluster, Monitor monitor, Operator operator, Recorder recorder, Path launcher) {}
