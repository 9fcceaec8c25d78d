/** Bugs of watches and elections that can be switched on. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
