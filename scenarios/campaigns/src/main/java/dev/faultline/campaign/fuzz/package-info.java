/** A complete fuzz campaign as a library call: {@link dev.faultline.campaign.fuzz.FuzzCampaign}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.fuzz;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
