/** Retries, hedging and their limits: retry budgets, retry throttling and circuit breakers. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.calls;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
