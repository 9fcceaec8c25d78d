/** A real PostgreSQL server as a node, in a private cluster. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.postgres;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
