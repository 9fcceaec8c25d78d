/** The protocol {@code lock}: locks with fencing tokens on a coordination service. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.lock;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
