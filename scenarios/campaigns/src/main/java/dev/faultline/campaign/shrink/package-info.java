/** Makes failures small: the shortest scenario that still breaks the same check. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.shrink;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
