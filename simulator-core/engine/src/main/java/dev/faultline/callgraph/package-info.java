/**
 * What a system of services reports, and the figures that a run keeps of it: calls for each edge,
 * replicas, sampled traces and alerts.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.callgraph;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
