/**
 * The control plane: the API server, the scheduler, the controllers and the operator. Each acts on
 * its own delayed copy of the cluster's state.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.control;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
