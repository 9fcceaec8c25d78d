/** The figures of services, edges and alerts, and the gates on them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.metrics;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
