/** Identifies the state of a node or an invariant by a hash of its object graph. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.explore.hash;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
