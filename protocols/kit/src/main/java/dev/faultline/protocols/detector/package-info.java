/** Who is down: heartbeats, and a time limit that is fixed or learnt from their arrivals. */
@NullMarked
package dev.faultline.protocols.detector;

import org.jspecify.annotations.NullMarked;
