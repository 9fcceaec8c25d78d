/**
 * Reads or records a history and checks it; start with {@link HistoryReader}.
 *
 * <p>The package {@code syntax} streams a file as maps of plain values. Here each map becomes an
 * {@link Event}, events are paired into operations, and a {@link DataType} gives them their
 * meaning. The package {@code model} has the sequential specifications.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.histories;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
