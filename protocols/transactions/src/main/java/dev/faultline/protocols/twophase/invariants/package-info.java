/** What two-phase commit promises, beside the rules of atomic commitment. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.twophase.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
