/** The settings of the protocol {@code program}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.config;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
