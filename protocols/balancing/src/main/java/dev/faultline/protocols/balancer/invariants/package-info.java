/** What a balanced system promises, whatever its faults. */
@NullMarked
package dev.faultline.protocols.balancer.invariants;

import org.jspecify.annotations.NullMarked;
