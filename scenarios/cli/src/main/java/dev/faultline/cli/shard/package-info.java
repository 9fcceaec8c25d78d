/**
 * The work of {@code fuzz} and {@code sweep} on many machines: shards, the parts that they write
 * for {@code merge}, and the interface to a cluster.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.shard;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
