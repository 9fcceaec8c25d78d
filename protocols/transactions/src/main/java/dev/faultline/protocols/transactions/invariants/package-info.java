/** The invariants of atomic commit (Bernstein, Hadzilacos and Goodman 1987, chapter 7). */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.transactions.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
