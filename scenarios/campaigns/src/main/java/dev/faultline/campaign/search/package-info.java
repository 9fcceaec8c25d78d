/** Search strategies: which scenario a campaign runs for a seed. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.search;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
