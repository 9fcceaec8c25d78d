/**
 * Two-phase commit with presumed abort: a coordinator, and participants that hold the keys (Gray,
 * "Notes on Data Base Operating Systems", 1978; Mohan, Lindsay and Obermarck, "Transaction
 * Management in the R* Distributed Database Management System", TODS 1986; Bernstein, Hadzilacos
 * and Goodman, "Concurrency Control and Recovery in Database Systems", 1987, chapter 7).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.twophase;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
