/**
 * What all lock protocols share: the service {@code locks}, its client, resources, fencing and the
 * invariant of mutual exclusion.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.exclusion;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
