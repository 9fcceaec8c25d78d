/** The workers of a node, the queue in front of them, and how loaded they are. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.work;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
