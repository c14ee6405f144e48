/** Tests of the audit benchmark. */
@NullMarked
package io.spike.bench.audit;

import org.jspecify.annotations.NullMarked;
