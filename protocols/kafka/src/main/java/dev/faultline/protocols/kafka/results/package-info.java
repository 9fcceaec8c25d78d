/** What the meters found in a run, and the values, rows, JSON, charts and problems that show it. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.results;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
