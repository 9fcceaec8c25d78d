/** What callers do about failures and slow answers: retries, hedging, and what restrains them. */
@NullMarked
package dev.faultline.protocols.balancer.calls;

import org.jspecify.annotations.NullMarked;
