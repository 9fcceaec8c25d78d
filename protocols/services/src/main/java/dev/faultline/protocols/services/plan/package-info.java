/**
 * The settings with all names resolved to indexes, validated as a whole. The nodes of a run share
 * this immutable form.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.plan;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
