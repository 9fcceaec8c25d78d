/** A real Redis or Valkey server as a node. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.redis;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
