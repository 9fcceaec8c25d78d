/** What callers do about failures and slow answers: retries, hedging, and what restrains them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.balancer.calls;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
