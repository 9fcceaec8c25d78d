/**
 * The parts that saga and try-confirm-cancel protocols share: the workflow of steps and
 * compensations, the balances of services, and their facts (Garcia-Molina and Salem, "Sagas",
 * SIGMOD 1987; Richardson, "Microservices Patterns", 2018, chapter 4).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.business;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
