/**
 * A Prometheus server inside the simulation: it scrapes over the network, and evaluates alerting
 * rules on what arrives.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.monitoring;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
