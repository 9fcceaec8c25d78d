/**
 * The settings of {@code services}, as scenarios write them. Where Kubernetes or Prometheus has a
 * setting, the name and the default are theirs.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.config;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
