/** Flaws of watches and elections that a scenario can enable. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
