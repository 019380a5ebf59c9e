/** Annotations for the JSON of requests and results. */
@NullMarked
package io.rowlock.admin.json;

import org.jspecify.annotations.NullMarked;
