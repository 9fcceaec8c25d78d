/**
 * Three-phase commit, with a termination protocol for coordinator failures (Skeen, "Nonblocking
 * Commit Protocols", SIGMOD 1981; Bernstein, Hadzilacos and Goodman, "Concurrency Control and
 * Recovery in Database Systems", 1987, chapter 7). A transaction does not block while one of its
 * participants stays up. This requires bounded message delays.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.threephase;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
