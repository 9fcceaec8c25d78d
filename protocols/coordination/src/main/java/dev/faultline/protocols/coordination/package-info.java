/** A coordination service on a replicated log: a tree of entries, sessions and watches. */
@NullMarked
package dev.faultline.protocols.coordination;

import org.jspecify.annotations.NullMarked;
