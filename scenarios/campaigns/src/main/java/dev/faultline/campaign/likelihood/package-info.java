/**
 * Estimates when a failure became inevitable by forking its run, and finds the nearest passing run.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.likelihood;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
