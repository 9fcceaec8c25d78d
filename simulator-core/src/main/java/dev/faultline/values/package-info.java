/** Small value types that every part shares: names, shares, rates, durations, hashes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.values;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
