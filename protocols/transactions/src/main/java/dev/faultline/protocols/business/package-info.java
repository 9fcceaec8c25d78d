/**
 * What protocols of long transactions share: a business of steps that other services carry out, and
 * their undoing; what those services keep, and what they promise each other (Garcia-Molina and
 * Salem, "Sagas", SIGMOD 1987; Richardson, "Microservices Patterns", 2018, chapter 4).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.business;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
