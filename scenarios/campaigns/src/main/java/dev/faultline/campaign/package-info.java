/** Campaigns: a scenario under many seeds, and what they found together. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
