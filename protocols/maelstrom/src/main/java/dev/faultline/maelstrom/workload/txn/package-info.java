/** The workloads {@code txn-list-append} and {@code txn-rw-register}, checked as Elle does. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.workload.txn;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
