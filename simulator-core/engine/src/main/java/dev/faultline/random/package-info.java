/**
 * Keyed random draws and probability distributions.
 *
 * <p>Each draw is a function of its key (the kind of decision, its subject and its time), not of a
 * position in a stream. Removing one thing from a run therefore leaves unrelated draws unchanged,
 * which is what makes shrinking work.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.random;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
