/**
 * What protocols of atomic commitment share: the numbers of transactions, which server holds which
 * keys, locks, the part of a transaction that one server has, the client, and facts (Bernstein,
 * Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems", 1987, chapter 7).
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.transactions.commitment;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
