/** Several systems under the same circumstances. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.comparison;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
