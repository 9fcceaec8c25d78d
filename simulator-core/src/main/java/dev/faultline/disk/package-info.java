/** Durable state: cells and journals, syncs that take time and can fail, what a crash leaves. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.disk;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
