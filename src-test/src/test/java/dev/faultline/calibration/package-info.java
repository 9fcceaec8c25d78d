/** Runs of the balancer beside what queueing theory says of them. */
@NullMarked
package dev.faultline.calibration;

import org.jspecify.annotations.NullMarked;
