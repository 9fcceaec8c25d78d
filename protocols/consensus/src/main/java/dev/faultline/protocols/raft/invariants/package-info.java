/** The invariants of Raft: figure 3 of the paper and the properties that it rests on. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.raft.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
