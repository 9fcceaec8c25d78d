/** Writes a scenario from Kubernetes manifests and traces. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.importer;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
