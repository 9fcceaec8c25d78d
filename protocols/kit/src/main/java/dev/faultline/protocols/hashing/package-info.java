/** Hashing schemes that assign keys to members: modulo, ring, rendezvous and Maglev. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.hashing;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
