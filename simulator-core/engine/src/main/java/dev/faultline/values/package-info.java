/** Small value types shared by all modules: node ids, fractions, rates, durations and hashes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.values;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
