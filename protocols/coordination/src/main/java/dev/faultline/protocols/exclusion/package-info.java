/**
 * What locks are for, whichever kind they are: the service {@code locks}, resources, and the judge
 * of mutual exclusion.
 */
@NullMarked
package dev.faultline.protocols.exclusion;

import org.jspecify.annotations.NullMarked;
