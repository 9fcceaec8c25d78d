/** In-memory recordings of runs, for explanations, charts and exports. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.recording;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
