/** What try-confirm-cancel promises beside what all long transactions do. */
@NullMarked
package dev.faultline.protocols.tcc.invariants;

import org.jspecify.annotations.NullMarked;
