/**
 * Service discovery on a coordination service: instances with health checks, and clients with
 * caches.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.discovery;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
