/** Shrinks failures: finds the smallest scenario that still violates the same check. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.shrink;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
