/** Published bugs of two-phase commit, each a rule that is broken. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.twophase.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
