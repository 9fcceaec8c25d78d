/** Bugs of watches and elections that can be switched on. */
@NullMarked
package dev.faultline.protocols.coordination.flawed;

import org.jspecify.annotations.NullMarked;
