/** The logs and acknowledgements of a run, rebuilt from its facts for checks and figures. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.kafka.history;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
