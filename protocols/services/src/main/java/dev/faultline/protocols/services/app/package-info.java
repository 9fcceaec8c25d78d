/** The applications: the process in a pod, the ingress, and their calls to other services. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.app;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
