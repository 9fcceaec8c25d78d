/** A write-ahead log with crash recovery, and an invariant for durability, for all protocols. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.durable;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
