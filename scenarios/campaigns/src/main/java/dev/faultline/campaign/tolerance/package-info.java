/** Tests a protocol just inside and just beyond each bound of its fault budget. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.tolerance;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
