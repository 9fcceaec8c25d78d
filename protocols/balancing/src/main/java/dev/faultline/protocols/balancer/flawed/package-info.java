/** Published bugs of load balancers, each a rule broken. */
@NullMarked
package dev.faultline.protocols.balancer.flawed;

import org.jspecify.annotations.NullMarked;
