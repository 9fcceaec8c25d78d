/**
 * The code that runs on Faultline's class path: the command in the driver, and the main class of
 * the worker JVMs. It sees no class of Spark.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.spark.runtime;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
