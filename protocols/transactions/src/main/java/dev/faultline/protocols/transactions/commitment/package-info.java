/**
 * The parts that atomic commit protocols share: transaction ids, sharding, locks, branches, the
 * client and facts (Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in
 * Database Systems", 1987, chapter 7).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.transactions.commitment;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
