/** What happened in a run, kept for those who tell, draw or export it. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.recording;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
