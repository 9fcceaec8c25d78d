/** What the settings of a run imply before it starts, for warnings and fault budgets. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation.precheck;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
