/** Which server gets a request: what a policy is written against, and the well-known ones. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.policy;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
