/** The declaration of the protocol {@code link}, with its flaws and figures. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.link.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
