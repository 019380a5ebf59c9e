/** Measures the work of typical services: small records, frequent commits, and a distant PostgreSQL. */
@NullMarked
package io.rowlock.bench.service;

import org.jspecify.annotations.NullMarked;
