/**
 * Swarm testing: draws a different environment, faults and workload for each seed, within what a
 * scenario allows.
 *
 * <p>Source of the idea: Groce and others, "Swarm Testing", ISSTA 2012. Runs that each leave some
 * features out find more than runs that all have everything.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.swarm;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
