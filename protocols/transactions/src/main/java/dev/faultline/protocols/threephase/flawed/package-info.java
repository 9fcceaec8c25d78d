/** Published and well-known bugs of three-phase commit; each overrides one rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.threephase.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
