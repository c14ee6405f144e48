/** A lightweight HTTP/2 client, so that benchmarks measure the servers and not the load generator. */
@NullMarked
package io.spike.bench.http;

import org.jspecify.annotations.NullMarked;
