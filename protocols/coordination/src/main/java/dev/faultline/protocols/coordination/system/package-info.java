/** The coordination service under its name, and what the systems built on it share. */
@NullMarked
package dev.faultline.protocols.coordination.system;

import org.jspecify.annotations.NullMarked;
