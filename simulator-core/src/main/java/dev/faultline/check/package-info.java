/** The judges: invariants over facts, models of services, and the history checkers. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.check;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
