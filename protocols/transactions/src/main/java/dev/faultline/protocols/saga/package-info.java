/**
 * Sagas that an orchestrator sees to: it asks one service after the other, and when a step fails it
 * has those before it undone (Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Richardson,
 * "Microservices Patterns", 2018, section 4.2.2).
 */
@NullMarked
package dev.faultline.protocols.saga;

import org.jspecify.annotations.NullMarked;
