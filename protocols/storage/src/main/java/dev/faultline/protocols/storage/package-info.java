/** What the protocols of the module {@code storage} share. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.storage;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
