/** Published bugs of Raft implementations, each as one broken rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.raft.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
