/** The program of a worker JVM: it answers requests, and simulates runs ahead of the command. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.main;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
