/** One scenario over a grid of settings and seeds: what is run, kept and concluded. */
@NullMarked
package dev.faultline.sweep;

import org.jspecify.annotations.NullMarked;
