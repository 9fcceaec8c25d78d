/** Service discovery on a coordination service, with health checks and client-side caches. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.discovery;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
