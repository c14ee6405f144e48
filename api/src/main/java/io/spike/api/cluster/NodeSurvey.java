package io.spike.api.cluster;

import io.spike.api.Json;
import java.util.List;

/**
 * A node's report on itself, and those that it got from its Keepers.
 *
 * @param node the node's own report
 * @param keepers in the order of the node's configuration
 */
@Json
public record NodeSurvey(ServerReport node, List<ServerReport> keepers) {}
