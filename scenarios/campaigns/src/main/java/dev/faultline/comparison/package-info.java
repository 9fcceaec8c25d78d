/** Compares several systems under the same workload and faults. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.comparison;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
