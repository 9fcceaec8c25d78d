/** What orchestrated sagas promise, beside the rules of all long transactions. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.saga.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
