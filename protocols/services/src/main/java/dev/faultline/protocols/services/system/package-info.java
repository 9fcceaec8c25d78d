/** The declaration of {@code services}: its nodes, fault budget, recovery time and warnings. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
