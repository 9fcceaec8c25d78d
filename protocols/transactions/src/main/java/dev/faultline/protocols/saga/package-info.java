/**
 * Orchestrated sagas: an orchestrator calls one service after another, and compensates the earlier
 * steps when one fails (Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Richardson, "Microservices
 * Patterns", 2018, section 4.2.2).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.saga;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
