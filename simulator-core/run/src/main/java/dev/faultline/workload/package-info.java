/** The load generator: which operations clients start and when, and the ledger that counts them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.workload;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
