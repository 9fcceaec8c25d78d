/** The protocol {@code services} as a whole, against the rules of Kubernetes and Prometheus. */
@NullMarked
package dev.faultline.services;

import org.jspecify.annotations.NullMarked;
