/** What {@code sweep} writes and tells: its journal, tables, and what its charts show. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.sweep;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
