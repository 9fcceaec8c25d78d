/**
 * Checks that ten times the work costs at most twelve times as much. Costs are counted in an
 * instrumented JVM, so they do not depend on the machine or its load.
 */
@NullMarked
package dev.faultline.growth;

import org.jspecify.annotations.NullMarked;
