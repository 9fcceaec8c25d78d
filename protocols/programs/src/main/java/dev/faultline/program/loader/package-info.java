/**
 * Loads and initializes guests' classes. A class loader serves one process after another, so a
 * restart neither loads nor compiles anything again.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.loader;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
