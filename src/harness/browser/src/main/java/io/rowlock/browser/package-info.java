/** Drives web pages in headless Chromium. */
@NullMarked
package io.rowlock.browser;

import org.jspecify.annotations.NullMarked;
