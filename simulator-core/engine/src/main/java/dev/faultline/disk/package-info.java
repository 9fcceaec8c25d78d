/** Simulated storage: cells and journals, syncs that take time and can fail, and crash damage. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.disk;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
