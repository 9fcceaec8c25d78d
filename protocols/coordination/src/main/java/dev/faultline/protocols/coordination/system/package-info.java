/** The protocol {@code coordination}, and the deployment that systems built on it share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
