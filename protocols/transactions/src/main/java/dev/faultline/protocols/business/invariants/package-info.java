/**
 * The invariants of long-running transactions, for any protocol (Garcia-Molina and Salem, "Sagas",
 * SIGMOD 1987; Richardson, "Microservices Patterns", 2018, chapter 4).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.business.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
