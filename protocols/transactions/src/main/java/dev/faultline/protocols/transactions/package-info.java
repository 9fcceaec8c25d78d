/** What clients of systems with transactions ask for: the services {@code txn} and {@code bank}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.transactions;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
