/** What a campaign found, for the programs of a build server. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.publish;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
