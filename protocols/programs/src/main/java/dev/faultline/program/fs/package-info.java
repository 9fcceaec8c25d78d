/** The system calls for files, beneath {@code java.io} and {@code java.nio}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.fs;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
