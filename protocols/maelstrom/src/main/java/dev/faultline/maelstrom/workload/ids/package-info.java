/** The workload {@code unique-ids}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload.ids;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
