/** What a protocol tolerates, tried just inside and just beyond each bound. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.tolerance;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
