/** The declaration of the protocol {@code logical-clocks}, and its flaws. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.clocks.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
