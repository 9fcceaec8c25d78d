/** Push gossip, with failure detection by SWIM or by gossiped heartbeats and phi accrual. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.gossip;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
