/** What clients of systems with transactions ask for: the services {@code txn} and {@code bank}. */
@NullMarked
package dev.faultline.protocols.transactions;

import org.jspecify.annotations.NullMarked;
