/**
 * Service discovery on a coordination service: instances with health checks, and clients with
 * caches.
 */
@NullMarked
package dev.faultline.protocols.discovery;

import org.jspecify.annotations.NullMarked;
