/** Published bugs of two-phase commit, each a rule that is broken. */
@NullMarked
package dev.faultline.protocols.twophase.flawed;

import org.jspecify.annotations.NullMarked;
