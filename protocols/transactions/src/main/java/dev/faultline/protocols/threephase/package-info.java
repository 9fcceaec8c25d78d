/**
 * Three-phase commit, with a termination protocol for the case that the coordinator dies (Skeen,
 * "Nonblocking Commit Protocols", SIGMOD 1981; Bernstein, Hadzilacos and Goodman, "Concurrency
 * Control and Recovery in Database Systems", 1987, chapter 7). Nobody stays blocked as long as one
 * participant of a transaction stays up; that relies on messages that arrive in time.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.threephase;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
