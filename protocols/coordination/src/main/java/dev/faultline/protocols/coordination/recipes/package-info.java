/** What clients build from entries and watches: locks and elections, barriers, groups. */
@NullMarked
package dev.faultline.protocols.coordination.recipes;

import org.jspecify.annotations.NullMarked;
