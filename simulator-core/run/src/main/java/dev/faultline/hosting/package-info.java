/** Adapters that run a library written for real threads, clocks and disks on a simulated node. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.hosting;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
