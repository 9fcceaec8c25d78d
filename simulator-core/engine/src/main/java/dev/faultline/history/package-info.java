/** The client-side record of a run: operations, outcomes, histories and their summaries. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.history;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
