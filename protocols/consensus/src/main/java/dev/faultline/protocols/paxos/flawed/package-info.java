/** Well-known bugs of Paxos implementations, each as one broken rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.paxos.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
