/**
 * How nodes learn the state of the cluster: the watch of the API server, and the delayed copies
 * that follow from it.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.watch;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
