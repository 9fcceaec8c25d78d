/**
 * A reliable link by automatic repeat request (ARQ). Read {@code SlidingWindowRules}, {@code
 * SlidingWindowSender}, {@code SendWindow} and {@code SlidingWindowReceiver} for the protocol;
 * {@code FrameChannel} models the medium under it.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.link;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
