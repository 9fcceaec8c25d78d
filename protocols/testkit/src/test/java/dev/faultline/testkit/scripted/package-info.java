/**
 * A system that follows a {@link dev.faultline.testkit.scripted.Script}, and tests that compare the
 * figures of its runs with that script. They use only public results, and must not repeat the rules
 * by which the figures are computed.
 */
@NullMarked
package dev.faultline.testkit.scripted;

import org.jspecify.annotations.NullMarked;
