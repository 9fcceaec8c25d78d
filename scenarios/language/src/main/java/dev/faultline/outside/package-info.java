/** Detects nondeterminism in user code: real clocks, unseeded randomness, sleeps and threads. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.outside;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
