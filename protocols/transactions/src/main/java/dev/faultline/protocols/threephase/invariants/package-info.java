/** What three-phase commit promises beside what all atomic commitment does. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.threephase.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
