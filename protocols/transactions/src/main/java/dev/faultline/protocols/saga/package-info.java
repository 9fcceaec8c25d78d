/**
 * Sagas that an orchestrator sees to: it asks one service after the other, and when a step fails it
 * has those before it undone (Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Richardson,
 * "Microservices Patterns", 2018, section 4.2.2).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.saga;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
