/** Campaigns, which run a scenario under many seeds and aggregate the results. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
