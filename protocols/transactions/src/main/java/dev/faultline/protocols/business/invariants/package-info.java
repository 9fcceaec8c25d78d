/**
 * What long transactions promise, whoever sees to them (Garcia-Molina and Salem, "Sagas", SIGMOD
 * 1987; Richardson, "Microservices Patterns", 2018, chapter 4).
 */
@NullMarked
package dev.faultline.protocols.business.invariants;

import org.jspecify.annotations.NullMarked;
