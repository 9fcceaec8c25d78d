/** The protocol {@code counter}, with the fault budget and recovery bound of each kind. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.counter.system;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
