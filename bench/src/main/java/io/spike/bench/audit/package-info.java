/** Benchmarks of access recording and audit queries on an in-process store. */
@NullMarked
package io.spike.bench.audit;

import org.jspecify.annotations.NullMarked;
