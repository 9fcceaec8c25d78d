/**
 * The code that runs on Spark's class path: the entry point, the Spark jobs, and the worker JVMs
 * that an executor starts. It sees none of Faultline's other modules.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.spark;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
