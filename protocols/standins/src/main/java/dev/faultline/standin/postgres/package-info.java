/**
 * A server for the protocol of PostgreSQL. H2 stores the tables in memory and executes queries.
 * Transaction states, lock waits, deadlock detection and durability are implemented here.
 *
 * <p>{@code ClientConnection} speaks the protocol, {@code SqlTranslator} rewrites statements for
 * H2, {@code Session} has the state of a transaction, and {@code Database} what sessions share.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.standin.postgres;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
