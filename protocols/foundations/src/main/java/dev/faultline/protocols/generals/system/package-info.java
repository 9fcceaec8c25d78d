/** The declaration of the protocol {@code generals}, with its flaws, forgeries and figures. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.generals.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
