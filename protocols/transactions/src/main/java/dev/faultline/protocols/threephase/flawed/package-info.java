/** Published and well-known bugs of three-phase commit, to see them caught. */
@NullMarked
package dev.faultline.protocols.threephase.flawed;

import org.jspecify.annotations.NullMarked;
