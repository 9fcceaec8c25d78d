/** What Paxos promises, judged fact by fact: section 2 of the paper, and what it rests on. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.paxos.invariants;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
