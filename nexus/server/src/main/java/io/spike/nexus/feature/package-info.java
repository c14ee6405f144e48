/**
 * One class per feature, which creates the feature's services and lists its routes. Only these classes see both the store and the
 * routes: a route reaches the store through a service, with a call that the pipeline has authorized.
 */
@NullMarked
package io.spike.nexus.feature;

import org.jspecify.annotations.NullMarked;
