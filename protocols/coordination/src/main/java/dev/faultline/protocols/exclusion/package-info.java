/**
 * What locks are for, whichever kind they are: the service {@code locks}, resources, and the judge
 * of mutual exclusion.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.exclusion;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
