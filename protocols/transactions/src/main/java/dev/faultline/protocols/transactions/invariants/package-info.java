/** What atomic commitment promises: Bernstein, Hadzilacos and Goodman 1987, chapter 7. */
@NullMarked
package dev.faultline.protocols.transactions.invariants;

import org.jspecify.annotations.NullMarked;
