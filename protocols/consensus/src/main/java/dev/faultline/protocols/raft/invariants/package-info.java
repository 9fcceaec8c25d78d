/** What Raft promises, judged fact by fact: figure 3 of the paper, and what it rests on. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.raft.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
