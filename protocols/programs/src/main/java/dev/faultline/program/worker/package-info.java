/** The processes of a worker JVM, and the assembly of each from its handlers. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.worker;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
