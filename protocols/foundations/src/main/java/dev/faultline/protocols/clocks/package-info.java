/**
 * Lamport, vector and hybrid logical clocks beside a wall clock. Every server stamps each of its
 * events with all four. {@link dev.faultline.protocols.clocks.LogicalClockRules} has the
 * algorithms, and {@link dev.faultline.protocols.clocks.LogicalClockServer} makes them survive
 * restarts.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.clocks;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
