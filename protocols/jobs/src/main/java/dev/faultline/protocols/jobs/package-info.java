/** What the protocols of the module {@code jobs} share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.jobs;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
