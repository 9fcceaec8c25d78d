/**
 * The only classes that both Spark's class path and Faultline's see. They depend on nothing but the
 * JDK.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.spark.shared;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
