/** The problems of a cluster's status, and the reports that servers exchange. */
@NullMarked
package io.spike.api.cluster;

import org.jspecify.annotations.NullMarked;
