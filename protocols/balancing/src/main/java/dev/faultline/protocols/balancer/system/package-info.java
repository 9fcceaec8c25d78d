/** Load balancing under its name, with its fault budget and its recovery bound. */
@NullMarked
package dev.faultline.protocols.balancer.system;

import org.jspecify.annotations.NullMarked;
