/** etcd on the same disk and CPUs, as a baseline without encryption or authorization. */
@NullMarked
package io.spike.bench.etcd;

import org.jspecify.annotations.NullMarked;
