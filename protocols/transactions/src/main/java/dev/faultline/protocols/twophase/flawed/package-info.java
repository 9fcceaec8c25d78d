/** Published bugs of two-phase commit; each overrides one rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.twophase.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
