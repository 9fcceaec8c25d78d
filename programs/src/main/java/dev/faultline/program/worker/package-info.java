/** The program of a worker JVM, which hosts the processes of one run at a time. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.worker;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
