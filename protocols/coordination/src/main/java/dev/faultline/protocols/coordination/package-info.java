/** A coordination service on a replicated log: a tree of entries, sessions and watches. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
