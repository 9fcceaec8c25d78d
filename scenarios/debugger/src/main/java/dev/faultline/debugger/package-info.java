/** The time-travel debugger: it steps through a run in both directions and injects faults. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.debugger;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
