/** Runs one seed of a campaign and classifies its outcome. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.run;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
