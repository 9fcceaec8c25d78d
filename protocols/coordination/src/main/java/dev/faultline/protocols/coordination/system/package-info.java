/** The coordination service under its name, and what the systems built on it share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.coordination.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
