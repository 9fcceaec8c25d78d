/** What try-confirm-cancel promises beside what all long transactions do. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.tcc.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
