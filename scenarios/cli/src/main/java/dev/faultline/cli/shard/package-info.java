/** Shards of {@code fuzz} and {@code sweep}, and the parts that they write for {@code merge}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.shard;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
