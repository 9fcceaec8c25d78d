/** Starts worker JVMs on a patched JDK, and lends them to runs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.launcher;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
