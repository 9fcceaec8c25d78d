/** Simulated worker pools, their job queues, and load measurement. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.work;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
