/** The kubelet, which runs the pods of one host: image pulls, probes, restarts and termination. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.kubelet;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
