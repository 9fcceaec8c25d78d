/** Checks histories of transactions against isolation levels. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.isolation;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
