/** Tests of the container image, the Compose file, the Helm chart and the Kustomize overlays. */
@NullMarked
package io.rowlock.deployment;

import org.jspecify.annotations.NullMarked;
