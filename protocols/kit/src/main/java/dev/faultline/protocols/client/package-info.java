/** Building blocks for clients: retries, failover, timeouts and multi-step operations. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.client;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
