/** Which server gets a request: what a policy is written against, and the well-known ones. */
@NullMarked
package dev.faultline.protocols.balancer.policy;

import org.jspecify.annotations.NullMarked;
