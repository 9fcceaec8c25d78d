/**
 * The invariants of Raft: those in figure 3 of the paper, and the properties that they depend on.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.raft.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
