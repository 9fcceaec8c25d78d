/** What servers keep on their disks, whichever protocol they run. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.durable;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
